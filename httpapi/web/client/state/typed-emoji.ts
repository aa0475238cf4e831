import { isWord } from "../grammar/tree";
import { maxSpans } from "../sdk/limits";
import type { SpanInput } from "../sdk/types";
import { isTyped } from "./draft-span";
import { withoutHidden } from "./typed-mention";

/** The server's rule for the name of a custom emoji. One character is enough if it isn't ASCII. */
export const emojiName = /(?!\p{M}|\w(?![\p{L}\p{M}\p{Nd}_]))[\p{Ll}\p{Lm}\p{Lo}\p{M}\p{Nd}_]{1,32}/u;
const typedEmoji = new RegExp(`:${emojiName.source}:`, "u");

export const mayHaveEmoji = (spans: readonly SpanInput[]) =>
  spans.some((span) => isTyped(span) && typedEmoji.test(span.text ?? ""));

/**
 * Turns typed custom emoji, such as ":party:", into spans. Those for which the message has no spans left stay text, which
 * this client shows as the emoji too.
 */
export function withEmoji(spans: readonly SpanInput[], find: (typed: string) => string | undefined): SpanInput[] {
  let room = maxSpans - spans.length;
  return withoutHidden(
    spans.flatMap((span) => {
      if (!isTyped(span)) return span;
      const text = span.text ?? "";
      const parts: SpanInput[] = [];
      let end = 0; // of the last emoji in the text
      for (const { index, 1: typed = "" } of text.matchAll(new RegExp(`(?=(${typedEmoji.source}))`, "gu"))) {
        const before = index > end ? text[index - 1] : "";
        // 10:100:5 and std::vector::size have no emoji.
        const isInside = index < end || before === ":" || (isWord(before) && isWord(text[index + typed.length]));
        const emojiId = !isInside && room >= 2 && find(typed.normalize());
        if (!emojiId) continue;
        parts.push({ ...span, text: text.slice(end, index) }, { type: "EMOJI", text: typed, emojiId });
        end = index + typed.length;
        room -= 2;
      }
      return [...parts, { ...span, text: text.slice(end) }];
    }),
  );
}
