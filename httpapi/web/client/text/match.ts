/** Also accepts the names that some systems report, such as "en_US@posix". */
export function parseTag(tag: string): Intl.Locale | undefined {
  try {
    return new Intl.Locale(tag.replace("_", "-").replace(/[.@].*/, ""));
  } catch {
    return undefined;
  }
}

/** Adds the likely script and region to a tag: "zh-TW" becomes "zh-Hant-TW". */
const maximize = (tag: string) => parseTag(tag)?.maximize();

/** Whether two tags have the same language and script. */
export function isVariantOf(tag: string, other: string): boolean {
  const [a, b] = [maximize(tag), maximize(other)];
  return !!a && a.language === b?.language && a.script === b.script;
}

/** Returns the offered variants of a wanted tag, the closest first. */
export function matchingTags(wanted: string, offered: readonly string[]): string[] {
  const region = maximize(wanted)?.region;
  const distance = (tag: string) => (tag === wanted ? 0 : maximize(tag)?.region === region ? 1 : tag.length);
  return offered.filter((tag) => isVariantOf(tag, wanted)).sort((a, b) => distance(a) - distance(b));
}
