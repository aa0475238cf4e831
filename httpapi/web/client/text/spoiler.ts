/** Matches text between two pairs of bars that may not be one whole spoiler, because of spaces or other marks. */
const ambiguous = /^$|^\s|\s$|[\n|`\\*_~]/;

/**
 * Replaces ||spoilers|| with dots. If it takes a Markdown parser to tell which bars belong together, as in
 * "a || b ||c||", it hides everything from the first bars to the last. HideSpoilers in actors/rules is the same rule.
 */
export function hideSpoilers(source: string): string {
  const parts = source.split("||");
  if (parts.length < 3) return source;
  const arePaired = parts.length % 2 === 1 && parts.every((part, i) => i % 2 === 0 || !ambiguous.test(part));
  const visible = arePaired ? parts.filter((_, i) => i % 2 === 0) : [parts[0], parts.at(-1)];
  return visible.join("•••");
}
