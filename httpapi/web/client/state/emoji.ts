import type { CustomEmoji, EmojiChanged } from "../sdk/types";
import { on, read } from "../wire/connection";
import { resource } from "./loader";
import { openCommunity } from "./nickname";

const lists = resource<readonly CustomEmoji[]>({
  subject: "emoji",
  storeAs: "emoji",
  load: (communityId) => read("emoji.list", { communityId }),
});

/** The custom emoji of a community, by name. They load when something needs one, which plain messages don't. */
export const customEmojiIn = (communityId: string) => lists.at(communityId);

const reactionPrefix = "custom:";

/** The text that stands for a custom emoji in reactions. */
export const reactionOf = (emojiId: string) => reactionPrefix + emojiId;

export const isCustomReaction = (emoji: string) => emoji.startsWith(reactionPrefix);

/** How a custom emoji is typed. */
export const typedAs = ({ name }: { name: string }) => `:${name}:`;

const indexes = new WeakMap<readonly CustomEmoji[], Map<string, CustomEmoji>>();

/** Finds a custom emoji by `reactionOf` or `typedAs`. Returns null if there is none, and undefined while they load. */
export function customEmoji(key: string, communityId = openCommunity.value): CustomEmoji | null | undefined {
  if (!communityId || !/^(custom)?:/.test(key)) return null;
  const { value: all, failure } = customEmojiIn(communityId);
  if (!all) return failure && null;
  if (!indexes.has(all))
    indexes.set(all, new Map(all.flatMap((one) => [reactionOf(one.id), typedAs(one)].map((key) => [key, one]))));
  return indexes.get(all)?.get(key.normalize()) ?? null;
}

export const keepEmoji = ({ emoji }: Pick<EmojiChanged, "emoji">) =>
  lists
    .find(emoji.communityId)
    ?.change((all) => [...all.filter(({ id }) => id !== emoji.id), emoji].sort((a, b) => (a.name < b.name ? -1 : 1)));
on("customEmojiCreated", keepEmoji);
on("customEmojiUpdated", keepEmoji);
on("customEmojiDeleted", ({ communityId, emojiId }) =>
  lists.find(communityId)?.change((all) => all.filter(({ id }) => id !== emojiId)),
);
