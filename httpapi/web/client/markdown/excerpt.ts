import { nameOf, userOf } from "../state/user";
import { textOfSpan } from "../text/mention";
import { hideSpoilers } from "../text/spoiler";
import type { Span, SpanInput } from "../wire/types";

/** The text of a message in one line, without Markdown. Spoilers are replaced by dots. */
export const excerpt = (spans: readonly (Span | SpanInput)[]) => plainLine(spans.map(wordsOf).join(""));

/** The same for Markdown source. It must be the whole message, because a spoiler may cover several spans. */
export const plainLine = (source: string) =>
  hideSpoilers(source)
    .replace(/\*\*|~~|__|```\w*|`|^\s*>\s?|^#{1,3} /gm, "")
    .replace(/\s+/g, " ")
    .trim();

/** The text of a span. Mentions show the current name of the person. */
function wordsOf(span: Span | SpanInput): string {
  const { type, text, userId, specialKind } = span;
  if (type === "USER_MENTION" && userId) return `@${nameOf(userOf(userId)) || (text ?? "").replace(/^@/, "")}`;
  if (type === "SPECIAL_MENTION") return `@${specialKind ?? ""}`;
  return textOfSpan(span);
}
