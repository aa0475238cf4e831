/** The server's rule for the name of a custom emoji. */
const emojiName = /^[a-z\d_]{2,32}$/;
const longestName = 32;

/** Makes a text fit the characters of a name: "Party Parrot!" becomes "party_parrot". */
const asName = (text: string) =>
  text
    .toLowerCase()
    .replaceAll("ß", "ss")
    .normalize("NFKD")
    .replace(/[\p{M}']/gu, "")
    .replace(/[^a-z\d]+/g, "_")
    .replace(/^_|_$/g, "");

/** Removes what browsers, file managers and design tools add to the name of a file. */
export const withoutCopySuffix = (stem: string) => stem.replace(/( ?\(\d+\)|( -)? (copy|kopie)( \d+)?|@\dx)+$/i, "");

/** The name for the emoji in a file; undefined if the file's name has too few Latin letters and digits. */
export function nameFromFile(filename: string): string | undefined {
  const original = withoutCopySuffix(filename.replace(/(\.(a?png|gif|webp|jpe?g|jfif|avif|bmp))+$/i, ""));
  const stem = original.replace(/^\d{4,6}[-_](?=\p{L})/u, ""); // the catalog number of sites that offer emoji
  const name = asName(stem).slice(0, longestName).replace(/_$/, "");
  return emojiName.test(name) ? name : undefined;
}

/** The first of name, name_2, name_3 ... that is free. */
export function freeName(name: string, isTaken: (name: string) => boolean): string {
  for (let n = 1; ; n++) {
    const suffix = n > 1 ? `_${n}` : "";
    const candidate = name.slice(0, longestName - suffix.length) + suffix;
    if (!isTaken(candidate)) return candidate;
  }
}
