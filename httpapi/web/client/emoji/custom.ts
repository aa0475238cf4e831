import type { CustomEmoji } from "../sdk/types";
import { customEmojiIn } from "../state/emoji";

/**
 * The custom emoji of a community whose name contains a text. Those in which it begins the name come first, then those in
 * which it begins a word.
 */
export function findCustomEmoji(communityId: string | undefined, query: string): CustomEmoji[] {
  const wanted = query
    .trim()
    .toLowerCase()
    .replace(/[\s-]+/g, "_")
    .replaceAll(":", "");
  const rank = ({ name }: CustomEmoji) => (name.startsWith(wanted) ? 0 : name.includes(`_${wanted}`) ? 1 : 2);
  const all = (communityId && customEmojiIn(communityId).value) || [];
  return all.filter(({ name }) => name.includes(wanted)).sort((a, b) => rank(a) - rank(b));
}
