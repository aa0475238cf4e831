import { command } from "../wire/connection";
import type { Message, Reaction, ReactionAdded, ReactionRemoved } from "../wire/types";
import { me } from "./me";

// A reaction lists only the first people who chose the emoji. Replies also say whether the user is one of them (`me`),
// but events do not. So the client keeps `me` when an event replaces a reaction.

/** How many people chose an emoji. */
export const countOf = (reaction: Reaction) => reaction.count ?? reaction.userIds.length;

export const isMine = (reaction: Reaction) => reaction.me === true || reaction.userIds.includes(me.value?.id ?? "");

// The server counts an emoji with and without a variation selector as one reaction.
const withoutSelectors = (emoji: string) => emoji.replaceAll("\uFE0F", "");

const hasReacted = (message: Message, emoji: string) =>
  message.reactions.some(
    (reaction) => withoutSelectors(reaction.emoji) === withoutSelectors(emoji) && isMine(reaction),
  );

export const addReaction = (message: Message, emoji: string): Promise<unknown> =>
  command("reaction.add", { messageId: message.id, emoji });

/** Removes the user's reaction with an emoji, or adds it. */
export function toggleReaction(message: Message, emoji: string): Promise<unknown> {
  if (!hasReacted(message, emoji)) return addReaction(message, emoji);
  return command("reaction.remove", { messageId: message.id, emoji });
}

/** Returns a function that replaces a message by the one from an event, but keeps `me` in its reactions. */
export const replaceBy =
  (next: Message) =>
  (message: Message): Message => ({
    ...next,
    reactions: next.reactions.map((reaction) => ({ ...reaction, me: hasReacted(message, reaction.emoji) })),
  });

/** Returns a function that applies the event "reactionAdded" to its message. */
export const withReaction =
  ({ reaction, userId }: ReactionAdded) =>
  (message: Message): Message => {
    const next = { ...reaction, me: userId === me.peek()?.id || hasReacted(message, reaction.emoji) };
    const known = message.reactions.some(({ emoji }) => emoji === reaction.emoji);
    const reactions = known
      ? message.reactions.map((old) => (old.emoji === reaction.emoji ? next : old))
      : [...message.reactions, next];
    return { ...message, reactions };
  };

/** Returns a function that applies the event "reactionRemoved" to its message. */
export const withoutReaction =
  ({ reactions, emoji, userId }: ReactionRemoved) =>
  (message: Message): Message => {
    const isRemoved = (reaction: Reaction) => reaction.emoji === emoji && userId === me.peek()?.id;
    return {
      ...message,
      reactions: reactions.map((reaction) => ({
        ...reaction,
        me: hasReacted(message, reaction.emoji) && !isRemoved(reaction),
      })),
    };
  };
