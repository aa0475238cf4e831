const separators = "\\n\\r\\t,;，；、،؛";
const marker = "(?:[-*•]|\\d+[.)]) +";
/** Quotes count only around a whole entry. The limit keeps an unclosed one from being searched to the end of the text. */
const quoted = `"((?:""|[^"\\n]){0,300})"|['‘‚]([^${separators}]*?)['’‘]|[“„«»](.{0,300}?)[”“»«]`;
const entryPattern = new RegExp(
  `(?![\\s${separators}])(?:${marker})?(?:(?:${quoted})(?= *(?:[${separators}]|$)| +["“„])|([^${separators}]+))`,
  "g",
);

/** Reads a list as people paste it: from a text, a spreadsheet, CSV, JSON or source code. */
export function parseList(typed: string): string[] {
  const entries = fromJSON(typed) ?? fromText(typed.trim().replace(/^\[(\s*["'].*)\];?$/s, "$1"));
  return [...new Set(entries.map((entry) => entry.trim()).filter(Boolean))];
}

function fromJSON(typed: string): string[] | undefined {
  try {
    return /^\s*[[{]/.test(typed) ? textsIn(JSON.parse(typed)) : undefined;
  } catch {
    return undefined;
  }
}

const textsIn = (value: unknown): string[] =>
  typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(textsIn);

const fromText = (typed: string) =>
  [...typed.matchAll(entryPattern)].map(
    ([, double, single, curly, bare]) => double?.replaceAll('""', '"') ?? single ?? curly ?? bare ?? "",
  );

/** The inverse of parseList. */
export const formatList = (entries: string[]) =>
  entries.map((entry) => (fromText(entry)[0] === entry && !/^[[{]/.test(entry) ? entry : quote(entry))).join("\n");

const quote = (entry: string) => `"${entry.replaceAll('"', '""')}"`;
