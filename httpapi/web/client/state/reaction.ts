import type { Message, Reaction, ReactionAdded, ReactionRemoved, ReactionsCounted } from "../sdk/types";
import { command, on } from "../wire/connection";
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

type Where = Pick<ReactionsCounted, "messageId" | "channelId" | "directMessageGroupId" | "parentMessageId">;
type Handler = (where: Where, change: (message: Message) => Message) => void;
const handlers: Handler[] = [];
const publish: Handler = (where, change) => {
  for (const handler of handlers) handler(where, change);
};

/** Calls the handler with each change of the reactions to a message. */
export const onReactions = (handler: Handler) => void handlers.push(handler);

on("reactionAdded", (event) => publish(event, withReaction(event)));
on("reactionRemoved", (event) => publish(event, withoutReaction(event)));
on("reactionsCounted", (event) => publish(event, withCounts(event)));

/** Applies the reply too, because the events of a popular message don't say who has reacted. */
async function react({ id: messageId }: Message, emoji: string, isAdded: boolean) {
  const reply = await command(isAdded ? "reaction.add" : "reaction.remove", { messageId, emoji });
  publish({ ...reply, messageId }, (message) =>
    hasReacted(message, emoji) === isAdded ? message : { ...message, reactions: reply.reactions },
  );
}

export const addReaction = (message: Message, emoji: string) => react(message, emoji, true);

/** Removes the user's reaction with an emoji, or adds it. */
export const toggleReaction = (message: Message, emoji: string) => react(message, emoji, !hasReacted(message, emoji));

/** Returns a function that replaces a message by the one from an event, but keeps `me` in its reactions. */
export const replaceBy =
  (next: Message) =>
  (message: Message): Message => ({
    ...next,
    reactions: next.reactions.map((reaction) => ({ ...reaction, me: hasReacted(message, reaction.emoji) })),
  });

/** Returns a function that applies the event "reactionAdded" to its message. */
const withReaction =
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
const withoutReaction =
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

/** Returns a function that applies the event "reactionsCounted" to its message. */
const withCounts =
  ({ counts }: ReactionsCounted) =>
  (message: Message): Message => ({
    ...message,
    reactions: counts.map(({ emoji, count }) => {
      const before = message.reactions.find((reaction) => reaction.emoji === emoji);
      return { ...before, emoji, count, userIds: before?.userIds.slice(0, count) ?? [] };
    }),
  });
