import type { SpanInput } from "../sdk/types";
import { plainSpan } from "../state/draft-span";
import { text } from "../text";

const reference = /<(@!?|@&|#|a?:[\p{L}\p{M}\p{N}_]{1,32}:)([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d{15,20})>/gu;

/**
 * The spans of a text in an embed or a modal. It has mentions as IDs in angle brackets, which notify no one. A number
 * is an ID of Discord that the server doesn't know.
 */
export function spansOfBotText(source: string): SpanInput[] {
  const spans: SpanInput[] = [];
  let end = 0;
  for (const { 0: all, 1: sign = "", 2: id = "", index } of source.matchAll(reference)) {
    spans.push(plainSpan(source.slice(end, index)), spanOf(sign, id.includes("-") ? id : undefined));
    end = index + all.length;
  }
  return [...spans, plainSpan(source.slice(end))];
}

function spanOf(sign: string, id: string | undefined): SpanInput {
  if (sign === "#") return { type: "CHANNEL_MENTION", channelId: id, text: `#${text.chat.unknownChannel}` };
  if (sign === "@&") return { type: "ROLE_MENTION", roleId: id, text: `@${text.chat.unknownRole}` };
  if (sign[0] === "@") return { type: "USER_MENTION", userId: id, text: `@${text.chat.unknownUser}` };
  const name = sign.replace(/^a/, "");
  return id ? { type: "EMOJI", emojiId: id, text: name } : plainSpan(name);
}
