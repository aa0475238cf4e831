/** Adds the likely script and region to a tag: "zh-TW" becomes "zh-Hant-TW". */
function maximize(tag: string): Intl.Locale | undefined {
  try {
    return new Intl.Locale(tag.replace("_", "-").replace(/[.@].*/, "")).maximize(); // some systems report "en-US@posix"
  } catch {
    return undefined;
  }
}

/** Returns the offered tags that have the language and script of a wanted tag, the closest first. */
export function matchingTags(wanted: string, offered: readonly string[]): string[] {
  const full = maximize(wanted);
  if (!full) return [];
  const distance = (tag: string) => (tag === wanted ? 0 : maximize(tag)?.region === full.region ? 1 : tag.length);
  return offered
    .filter((tag) => maximize(tag)?.baseName.startsWith(`${full.language}-${full.script}`) || tag === wanted)
    .sort((a, b) => distance(a) - distance(b));
}
