import type { CustomEmoji } from "../sdk/types";
import { customEmojiIn } from "../state/emoji";
import { fold } from "../state/match";

/**
 * The custom emoji of a community whose name contains a text. Those in which it begins the name come first, then those in
 * which it begins a word.
 */
export function findCustomEmoji(communityId: string | undefined, query: string): CustomEmoji[] {
  const wanted = fold(query)
    .trim()
    .replace(/[\s-]+/g, "_")
    .replaceAll(":", "");
  const rank = (name: string) => (name.startsWith(wanted) ? 0 : name.includes(`_${wanted}`) ? 1 : 2);
  const all = (communityId && customEmojiIn(communityId).value) || [];
  if (!wanted) return [...all];
  return all
    .map((emoji) => ({ emoji, name: fold(emoji.name) }))
    .filter(({ name }) => name.includes(wanted))
    .sort((a, b) => rank(a.name) - rank(b.name))
    .map(({ emoji }) => emoji);
}
