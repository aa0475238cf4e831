import { maxEmojiName } from "../sdk/limits";
import { emojiName } from "../state/typed-emoji";

/** Makes a text fit the characters of a name: "Party Parrot!" becomes "party_parrot". */
const asName = (text: string) =>
  text
    .toLowerCase()
    .replace(/['’\p{Default_Ignorable_Code_Point}]/gu, "")
    .normalize()
    .replace(/[^\p{Ll}\p{Lm}\p{Lo}\p{M}\p{Nd}]+/gu, "_")
    .replace(/^_|_$/g, "");

const shorten = (name: string, length: number) => [...name].slice(0, length).join("");

/** Removes what browsers, file managers and design tools add to the name of a file. */
const withoutCopySuffix = (stem: string) => stem.replace(/( ?\(\d+\)|( -)? (copy|kopie)( \d+)?|@\dx)+$/i, "");

/** The words in the name of a file without its extension: "sad_trombone (1)" becomes "sad trombone". */
export function wordsOf(stem: string, maxLength: number): string {
  const original = withoutCopySuffix(stem.normalize());
  return shorten(original.replace(original.includes(" ") ? /[\s_]+/g : /[_-]+/g, " ").trim(), maxLength).trim();
}

export const withoutExtension = (filename: string) =>
  filename.replace(/(\.(a?png|gif|webp|jpe?g|jfif|avif|bmp))+$/i, "");

/** The name for the emoji in a file; undefined if the file's name has too few letters and digits. */
export function nameFromFile(filename: string): string | undefined {
  const original = withoutCopySuffix(withoutExtension(filename));
  const stem = original.replace(/^\d{4,6}[-_](?=\p{L})/u, ""); // the catalog number of sites that offer emoji
  const name = shorten(asName(stem), maxEmojiName).replace(/_$/, "");
  return emojiName.exec(name)?.[0] === name ? name : undefined;
}

/** The first of name, name_2, name_3 ... that is free. */
export function freeName(name: string, isTaken: (name: string) => boolean): string {
  for (let n = 1; ; n++) {
    const suffix = n > 1 ? `_${n}` : "";
    const candidate = shorten(name, maxEmojiName - suffix.length) + suffix;
    if (!isTaken(candidate)) return candidate;
  }
}
