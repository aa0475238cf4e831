/** Short text in parentheses, without what makes spoilers, escapes, emoji, mentions and code. */
export const faceShape = /[(（][^()（）|\\:\n\uFDD0]{3,14}[)）]/uy;

/** Faces with marks outside parentheses: arms, pompoms, and the first star of sparkles. */
export const faceWithMarks = /\\_\(ツ\)_|_\(:[3з]」∠\)_|\*\^[^\n|]?\^\*|\*\\\(\^[^\n|]\^\)\/\*|\*[:.｡･ﾟ゜]\.?[｡･ﾟ゜]/uy;

/** Whether a match of `faceShape` is a kaomoji such as (*^▽^*) or (*T_T*), and no emphasis such as (*a*). */
export function isFace(text: string): boolean {
  const letters = text.match(/(?![ωﾟﾉˊˋ])[\p{L}\p{N}]/gu)?.length ?? 0;
  const signs = text.match(/(?![*~+=,.!?"，。！？、])[\p{S}\p{Po}\p{Pd}ωﾟﾉˊˋ]/gu)?.length ?? 0;
  return !/\*\*|~~/.test(text) && ((signs >= 2 && letters <= 1) || (/(.)[_ω▽∀]\1/u.test(text) && letters <= 2));
}

/** Whether the backtick at an index belongs to a face such as (´・ω・`). */
export function isEyebrow(source: string, at: number): boolean {
  const start = /[(（][^(（]*$/.exec(source.slice(Math.max(0, at - 32), at))?.[0];
  if (!start) return false;
  faceShape.lastIndex = at - start.length;
  const face = faceShape.exec(source)?.[0] ?? "";
  return face.length > start.length && face.split("`").length === 2 && face.includes("´") && isFace(face);
}
