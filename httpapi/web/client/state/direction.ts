import { rightToLeft } from "../text/compile";
import { plainText } from "./draft";
import type { DraftSpan } from "./draft-span";

function directionOf(text: string) {
  const letter = /\p{L}/u.exec(text)?.[0];
  if (!letter) return undefined;
  return rightToLeft.test(letter) ? "rtl" : "ltr";
}

/** Plain text follows its first letter, but a sent message skips mentions. Returns the message's direction if they differ. */
export function directionOverride(draft: readonly DraftSpan[]) {
  const words = plainText(draft.filter(({ type }) => type === "PLAINTEXT")).replace(/[@#]\S+/g, "");
  const direction = directionOf(words);
  return direction === directionOf(plainText(draft)) ? undefined : direction;
}
