import type { CompactEmoji } from "emojibase";
import { loadCode } from "../parts/code";
import { loadable } from "../state/loader";
import { text } from "../text";

export interface Emoji {
  char: string;
  name: string;
  /** All words by which a search finds the emoji, in lower case, each after a space. */
  words: string;
  /** The number of its Unicode group. */
  group: number;
  /** The same emoji in five skin tones, light first. */
  tones: string[];
}

/** All emoji in their usual order, with names and search words in the user's language. */
export const emoji = loadable<readonly Emoji[]>({ subject: "emoji", load: () => loadCode(load) });

/** The Unicode group of parts such as skin tones, which are no emoji by themselves. */
const componentGroup = 2;

async function load() {
  const [list, codes] = await Promise.all([
    text.language.loadEmoji(),
    import("emojibase-data/en/shortcodes/github.json"), // names that people know from other programs: ":tada:"
  ]);
  const shortcodes: Record<string, string | string[]> = codes.default;
  return (list.default as CompactEmoji[])
    .filter(({ group }) => group !== undefined && group !== componentGroup)
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
    .map(({ unicode, label, tags = [], hexcode, group = 0, skins = [] }) => ({
      char: unicode,
      name: label,
      words: ` ${[shortcodes[hexcode] ?? [], label, tags].flat().join(" ")}`.toLowerCase(),
      group,
      // An emoji with several people has more skins. This keeps those with a single tone (1F3FB to 1F3FF).
      tones: skins.filter((skin) => skin.hexcode.split("-1F3F").length === 2).map((skin) => skin.unicode),
    }));
}

/** Finds the emoji by the beginnings of their words. Those whose first word fits best come first. */
export function findEmoji(query: string, limit = Number.POSITIVE_INFINITY): Emoji[] {
  const wanted = query.toLowerCase().split(/\s+/).filter(Boolean);
  const byRank: Emoji[][] = [[], [], []];
  for (const candidate of emoji.value ?? []) {
    if (!wanted.every((word) => candidate.words.includes(` ${word}`))) continue;
    const rank = candidate.words.startsWith(` ${wanted[0]} `) ? 0 : candidate.words.startsWith(` ${wanted[0]}`) ? 1 : 2;
    byRank[rank]?.push(candidate);
  }
  return byRank.flat().slice(0, limit);
}
