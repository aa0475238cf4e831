import { signal } from "@preact/signals";
import type { Message } from "../sdk/types";
import { recall, remember } from "../wire/memory";

/** The message that a draft replies to. It has no text, which would stay in the browser after the message is deleted. */
export interface ReplyTarget {
  id: string;
  authorId: string | null;
  /** Shown in place of the author's name. */
  name?: string;
  /** Whether the reply does not notify the author. */
  silent?: boolean;
}

const storageKey = (draftId: string) => `draft:reply:${draftId}`;
/** Counts the changes of the stored targets, also those by other tabs. */
const changes = signal(0);
addEventListener("storage", ({ key }) => key?.startsWith(storageKey("")) && changes.value++);

export function replyTargetOf(draftId: string): ReplyTarget | undefined {
  void changes.value;
  const stored = recall(storageKey(draftId));
  return stored ? JSON.parse(stored) : undefined;
}

export function setReplyTarget(draftId: string, target: ReplyTarget | undefined) {
  remember(storageKey(draftId), target && JSON.stringify(target));
  changes.value++;
}

export const isReply = ({ replyTo, replyToDeleted }: Pick<Message, "replyTo" | "replyToDeleted">) =>
  Boolean(replyTo || replyToDeleted);

// The server sends no events about quotes. These two functions apply the events about their originals.

/** Returns a function that updates a message if it quotes a changed one. */
export const withQuoteOf =
  ({ id, authorId, spans }: Message) =>
  (message: Message): Message =>
    message.replyTo?.id === id ? { ...message, replyTo: { ...message.replyTo, authorId, spans } } : message;

/** Returns a function that updates a message if it quotes a deleted one, or a reply in its thread. */
export const withoutQuoteOf =
  (id: string) =>
  (message: Message): Message =>
    message.replyTo?.id === id || message.replyTo?.parentMessageId === id
      ? { ...message, replyToId: undefined, replyTo: undefined, replyToDeleted: true }
      : message;
