import { signal } from "@preact/signals";
import type { Failure } from "../sdk/failure";
import { maxListedPrivateAnswers } from "../sdk/limits";
import type { Message, UseCommand } from "../sdk/types";
import { on, read } from "../wire/connection";
import { channelOf } from "./channel";
import { type Conversation, conversationFields, conversationOf } from "./conversation";
import type { DraftSpan } from "./draft-span";
import { groupOf, othersIn } from "./group";
import { resource } from "./loader";
import { roleSummaries } from "./member-role";
import { userOf } from "./user";

// What a list of messages needs to know about bots. The rest is in the folder command.

/** Whether a bot may be in a conversation; undefined until that is known. */
export function hasBots({ id }: Conversation): boolean | undefined {
  const group = groupOf(id);
  if (group) return othersIn(group).some((userId) => userOf(userId)?.bot);
  const communityId = channelOf(id)?.communityId;
  return communityId ? hasBotsIn(communityId) : undefined;
}

/** Each bot of a community has a role. */
export const hasBotsIn = (communityId: string) => roleSummaries(communityId).value?.some(({ botId }) => botId);

/** A command that the user has sent in this tab, and that the bot hasn't answered. */
export interface CommandRun {
  id: string;
  where: Conversation;
  /** The id of the conversation, or of the first message of the thread. */
  list: string;
  botId: string;
  /** "/role add" */
  label: string;
  request: UseCommand;
  /** What the text box had. Commands from a menu have none. */
  draft?: readonly DraftSpan[];
  files?: File[];
  /** Set when it has failed. */
  outcome?: { failure?: Failure };
}

export const commandRuns = signal<readonly CommandRun[]>([]);

const lists = resource<readonly Message[]>({
  subject: "messages",
  maxKeys: 50,
  load: (key) => read("privateAnswer.list", JSON.parse(key)),
});

const keyOf = (where: Conversation) => JSON.stringify(conversationFields(where));

/** The answers that only the user sees, in a conversation and its threads. Timelines and unread counts never have them. */
export const privateAnswersIn = (where: Conversation) => lists.at(keyOf(where));

/** The private answer that has arrived last. Edits don't count. */
export const newestAnswer = signal<Message | undefined>(undefined);

on("privateAnswer", ({ message }) =>
  lists.find(keyOf(conversationOf(message)))?.change((all) => {
    const others = all.filter(({ id }) => id !== message.id);
    if (others.length === all.length) newestAnswer.value = message;
    return [...others, message].sort((a, b) => (a.sentAt < b.sentAt ? -1 : 1)).slice(-maxListedPrivateAnswers);
  }),
);
on("privateAnswerDeleted", (event) =>
  lists.find(keyOf(conversationOf(event)))?.change((all) => all.filter(({ id }) => id !== event.messageId)),
);

/** Puts private answers between the rows of a list by their time. It leaves out those beyond the loaded rows. */
export function withAnswers(rows: readonly Message[], answers: readonly Message[], atStart: boolean, atEnd: boolean) {
  const all = [...rows];
  for (const answer of answers) {
    const index = all.findLastIndex(({ sentAt }) => sentAt <= answer.sentAt) + 1;
    if ((index > 0 || atStart) && (index < all.length || atEnd)) all.splice(index, 0, answer);
  }
  return all;
}

export const isPrivate = ({ extra }: Pick<Message, "extra">) => extra?.interaction?.private;
