import { systemClock } from "../sdk/clock";
import { maxPollsPerRequest } from "../sdk/limits";
import type { Message, PollState } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { inBatches } from "./batch";
import { type Conversation, conversationFields, conversationOf } from "./conversation";
import { resource } from "./loader";

// A message has only the question and the answers of its poll. The results and the user's own vote load separately.

const keyOf = (where: Conversation, messageId: string) => `${where.kind} ${where.id} ${messageId}`;

/** Makes one request for each conversation. Usually all polls on the page are in the same one. */
async function fetchStates(keys: string[]) {
  const lists = new Map<string, { where: Conversation; messageIds: string[] }>();
  for (const key of keys) {
    const [kind, id = "", messageId = ""] = key.split(" ");
    const list = lists.get(id) ?? { where: { kind, id } as Conversation, messageIds: [] };
    lists.set(id, { ...list, messageIds: [...list.messageIds, messageId] });
  }
  const found = new Map<string, PollState>();
  for (const { where, messageIds } of lists.values())
    for (const state of await read("poll.list", { ...conversationFields(where), messageIds }))
      found.set(keyOf(where, state.messageId), state);
  return found;
}

const states = resource<PollState | null>({
  subject: "polls",
  load: inBatches(systemClock, maxPollsPerRequest, fetchStates),
  maxAge: 0, // events come only for channels in focus
  maxKeys: 500,
});

type PollMessage = Pick<Message, "id" | "channelId" | "directMessageGroupId">;

/** The results of a poll, and the user's vote. It is null if the poll was deleted. */
export const pollOf = (message: PollMessage) => states.at(keyOf(conversationOf(message), message.id));

/** The answers that the user has chosen after a click on one. A second click takes it back. */
export function toggled(chosen: readonly number[], answer: number, multiple = false): number[] {
  if (chosen.includes(answer)) return chosen.filter((other) => other !== answer);
  return multiple ? [...chosen, answer] : [answer];
}

/** Replaces the user's answers. An empty list withdraws the vote. */
export async function vote(message: PollMessage, answers: number[]) {
  const poll = pollOf(message);
  const before = poll.peek()?.results;
  const reply = await command("poll.vote", { messageId: message.id, answers });
  // An event that has arrived meanwhile may be newer than the reply. If it is older, another one follows.
  poll.change((state) => (state && state.results !== before ? { ...state, mine: reply.mine } : reply));
}

export const endPoll = (message: PollMessage) => command("poll.end", { messageId: message.id });

function change(messageId: string, fields: Partial<PollState>) {
  for (const [key, poll] of states.all())
    if (key.endsWith(messageId)) poll.change((state) => state && { ...state, ...fields });
}

on("pollUpdated", ({ messageId, results }) => change(messageId, { results }));
on("pollVoteUpdated", ({ messageId, answers }) => change(messageId, { mine: answers }));
on("gap", () => {
  for (const poll of states.all().values()) poll.invalidate();
});
