import { isWord } from "../grammar/tree";
import type { Span, SpanInput } from "../sdk/types";
import { plainText } from "./draft";

/**
 * A piece of the text in an editor. Mentions are those that the user has chosen from the list, or that an edited message
 * had before. Names in the other text become mentions when the message is sent (typed-mention.ts).
 */
export interface DraftSpan extends SpanInput {
  /** It looks like a mention, but was none in the message that is edited. So it stays text. */
  isLiteral?: boolean;
  /** In a command, what the bot gets for a text that the user has chosen from a list. */
  value?: string;
}

export const plainSpan = (text: string): DraftSpan => ({ type: "PLAINTEXT", text });

/** Whether names in a span can become mentions. */
export const isTyped = ({ type, isLiteral }: DraftSpan) => type === "PLAINTEXT" && !isLiteral;

/** Joins neighboring spans of typed text, and drops empty ones. */
export function mergeSpans(spans: readonly DraftSpan[]): DraftSpan[] {
  const merged: DraftSpan[] = [];
  for (const span of spans) {
    const last = merged.at(-1);
    if (last && isTyped(last) && isTyped(span)) merged[merged.length - 1] = plainSpan(`${last.text}${span.text}`);
    else if (span.text) merged.push(span);
  }
  return merged;
}

/** The draft for editing a message. `labelOf` gives mentions their text. */
export const draftFrom = (spans: readonly Span[], labelOf: (mention: Span) => string): DraftSpan[] =>
  mergeSpans(
    spans.flatMap((span) => {
      const { type, text, userId, specialKind, communityId, aliasId, roleId, emojiId } = span;
      if (type !== "PLAINTEXT")
        return {
          type,
          text: (type === "EMOJI" && text) || labelOf(span),
          userId,
          specialKind,
          communityId,
          aliasId,
          ...(roleId && { roleId }),
          ...(emojiId && { emojiId }),
          ...(span.channelId && { channelId: span.channelId }),
        };
      const pieces = (text ?? "").replace(/\r\n?/g, "\n").split(/([@#＠＃][^\s@#＠＃][\p{L}\p{N}_]*)/u); // like a text box
      return pieces.map((piece, i) => (i % 2 === 0 ? plainSpan(piece) : { ...plainSpan(piece), isLiteral: true }));
    }),
  );

/** Replaces a range of the text. A mention becomes typed text if that changes it, or makes it part of a longer word. */
export function replaceRange(draft: readonly DraftSpan[], from: number, to: number, by = plainSpan("")): DraftSpan[] {
  const before: DraftSpan[] = [];
  const after: DraftSpan[] = [];
  let end = 0;
  for (const span of draft) {
    const text = span.text ?? "";
    const start = end;
    end += text.length;
    if (end < from || (end === from && !isWord(by.text?.[0]))) before.push(span);
    else if (start >= to) after.push(span);
    else {
      before.push(plainSpan(text.slice(0, Math.max(0, from - start))));
      after.push(plainSpan(text.slice(to - start)));
    }
  }
  return mergeSpans([...before, by, ...after]);
}

/** Whether a mention begins at an index of the text. */
export function mentionAt(draft: readonly DraftSpan[], index: number): boolean {
  for (const { type, text } of draft) {
    if (index <= 0) return index === 0 && type !== "PLAINTEXT";
    index -= text?.length ?? 0;
  }
  return false;
}

/** The draft after the user has changed its text. The cursor is at the end of the change. */
export function withText(draft: readonly DraftSpan[], next: string, cursor = 0): DraftSpan[] {
  const old = plainText(draft);
  let [head, tail] = [0, 0]; // the lengths of what has stayed
  while (tail < next.length - cursor && tail < old.length && old.at(-1 - tail) === next.at(-1 - tail)) tail++;
  while (head + tail < Math.min(old.length, next.length) && old[head] === next[head]) head++;
  return replaceRange(draft, head, old.length - tail, plainSpan(next.slice(head, next.length - tail)));
}

/** A draft without the white space around it, except for empty cells and the indentation of the first of several lines. */
export function trimmed(draft: readonly DraftSpan[]): DraftSpan[] {
  const text = plainText(draft);
  const withoutEnd = replaceRange(draft, text.trimEnd().length, text.length);
  const space = text.slice(0, text.length - text.trimStart().length);
  const lineStart = space.lastIndexOf("\n") + 1;
  const isIndented = space[lineStart] === "\t" || (space.length - lineStart > 1 && text.trim().includes("\n"));
  return replaceRange(withoutEnd, 0, isIndented ? lineStart : space.length);
}
