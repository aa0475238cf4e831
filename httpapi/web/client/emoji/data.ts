import { emojiLoaders } from "locales/emoji";
import { loadCode } from "../parts/code";
import { loadable } from "../state/loader";
import { fold, startsAnywhere } from "../state/match";
import { language } from "../text";

export interface Emoji {
  char: string;
  name: string;
  /** All words by which a search finds the emoji, folded, each after a space. Keywords follow a line break. */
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

/** Like `fold`, but fast enough for the names of all emoji. */
const foldWords = (text: string) => text.toLowerCase().replace(/[^ -~\u4e00-\u9fff]+/g, fold);

async function load() {
  const [list, codes] = await Promise.all([
    emojiLoaders[language]?.(),
    import("emojibase-data/en/shortcodes/github.json"), // names that people know from other programs: ":tada:"
  ]);
  const shortcodes: Record<string, string | string[]> = codes.default;
  return (list?.default ?? [])
    .filter(({ group }) => group !== undefined && group !== componentGroup)
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
    .map(({ unicode, label, tags = [], hexcode, group = 0, skins = [] }) => ({
      char: unicode,
      name: label,
      words: foldWords(` ${[shortcodes[hexcode] ?? [], label, "\n", tags].flat().join(" ")}`),
      group,
      // An emoji with several people has more skins. This keeps those with a single tone (1F3FB to 1F3FF).
      tones: skins.filter((skin) => skin.hexcode.split("-1F3F").length === 2).map((skin) => skin.unicode),
    }));
}

/** Emoji that people use most, roughly in that order. */
const common = "❤👍😂🔥🎉🙏👀😭😊✅👎🤣😍👋👏🤔💯✨💀😅🙂😄😉😎😢🥳💪👌🚀⭐";

const hasWord = (words: string, start: string) => words.includes(startsAnywhere(start) ? start : ` ${start}`);

/** Finds the emoji by the beginnings of their words: first by their whole name, then common ones, then close matches. */
export function findEmoji(query: string, limit = Number.POSITIVE_INFINITY): Emoji[] {
  const wanted = foldWords(query).split(/\s+/).filter(Boolean);
  const [first = ""] = wanted;
  const rankOf = ({ char, words }: Emoji) => {
    if (words.startsWith(` ${first} `)) return -1;
    const names = words.slice(0, words.lastIndexOf("\n")); // without the keywords, of which faces have many
    const isClose = startsAnywhere(first) ? `${words} `.includes(` ${first} `) : words.startsWith(` ${first}`);
    const place = hasWord(names, first) ? common.indexOf(char.replace("\ufe0f", "")) : -1;
    return place >= 0 ? place : common.length + (isClose ? 0 : 1);
  };
  return (emoji.value ?? [])
    .filter(({ words }) => wanted.every((word) => hasWord(words, word)))
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, limit);
}
