import { needsMark } from "../grammar/direction";
import { rightToLeft } from "../grammar/right-to-left";
import { plainText } from "./draft";
import type { DraftSpan } from "./draft-span";

function firstDirection(text: string) {
  const letter = /\p{L}/u.exec(text)?.[0];
  if (!letter) return undefined;
  return rightToLeft.test(letter) ? "rtl" : "ltr";
}

const directionOf = (words: string) => (needsMark(words) ? "rtl" : firstDirection(words));

/** Typed mentions, links and code. In an excerpt, code is between Unicode's isolates. */
const withoutDirection = /(?:[@#＠＃]|https?:\/\/|www\.)\S+|`[^`\n]+`|\u2066[^\u2066\u2069\n]*\u2069/gi;

/**
 * Each line of plain text follows its first letter, but a sent message follows its words. Returns the message's direction if
 * a line would lack it.
 */
export function directionOverride(draft: readonly DraftSpan[]) {
  const words = plainText(draft.filter(({ type }) => type === "PLAINTEXT")).replace(withoutDirection, "");
  const direction = directionOf(words);
  const typed = plainText(draft).split("\n");
  const isTurned = (line: string, i: number) =>
    directionOf(line) === direction && firstDirection(typed[i] ?? "") !== direction;
  return words.split("\n").some(isTurned) ? direction : undefined;
}
