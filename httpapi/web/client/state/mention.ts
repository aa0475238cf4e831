import type { Span, SpanInput } from "../sdk/types";
import { textOfSpan } from "../text/mention";
import { channelOf } from "./channel";
import { communityOf } from "./community";
import { nameIn, openCommunity } from "./nickname";
import { userOf } from "./user";

/** How a mention is shown: with its sign, and with the current name if that is known. `shownIn` is a community. */
export function mentionText(span: Span | SpanInput, shownIn: string | null = openCommunity.value ?? null): string {
  const { type, userId, communityId, specialKind } = span;
  if (type === "EMOJI") return textOfSpan(span);
  const written = textOfSpan(span).replace(/^[@#＠＃]/, "");
  if (type === "CHANNEL_MENTION") return `#${channelOf(span.channelId ?? "")?.name ?? written}`;
  // The field `communityId` may also contain the id of a channel.
  if (type === "COMMUNITY_MENTION")
    return `#${(communityId && (channelOf(communityId) ?? communityOf(communityId))?.name) || written}`;
  if (specialKind === "channel" && written.toLowerCase() === "everyone") return "@everyone";
  return `@${specialKind ?? (nameIn(shownIn, userOf(userId ?? "")) || written)}`;
}
