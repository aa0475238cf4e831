import { signal } from "@preact/signals";
import { command, on, onResync, read } from "../wire/connection";
import type { Message } from "../wire/types";
import { conversationOf } from "./conversation";
import { replaceBy, withoutReaction, withReaction } from "./reaction";
import { MessageWindow, type Page, type Source } from "./window";

/** A thread: its first message and the replies. */
export interface Thread {
  parent: Message;
  replies: MessageWindow;
}

/** The open thread; undefined until it is loaded. */
export const thread = signal<Thread | undefined>(undefined);
/** Whether the user is notified of replies in the open thread. */
export const subscribed = signal(false);
/** The first message of the thread that the user has opened last. It may still be loading. */
let openedId: string | undefined;

/** Loads a thread, and keeps `thread` up to date until `closeThread` is called. Fails if the user may not see it. */
export async function openThread(id: string): Promise<void> {
  openedId = id;
  if (thread.peek()?.parent.id === id) return;
  const [parent, details] = await Promise.all([
    read("message.get", { id }),
    read("thread.get", { parentMessageId: id }),
  ]);
  if (openedId !== id || thread.peek()?.parent.id === id) return;
  subscribed.value = details.isSubscribed;
  const replies = new MessageWindow(conversationOf(parent), repliesOf(id), id);
  thread.value = { parent, replies };
  await replies.toEnd();
}

export function closeThread(id: string) {
  if (openedId === id) openedId = undefined;
  if (thread.peek()?.parent.id === id) thread.value = undefined;
}

export async function setSubscribed(isOn: boolean) {
  const parentMessageId = openedId ?? "";
  await command(isOn ? "thread.subscribe" : "thread.unsubscribe", { parentMessageId });
  if (openedId === parentMessageId) subscribed.value = isOn;
}

/** Finds a message of a list: one of its rows, or the first message of the thread that it shows. */
export function shownMessage(messages: MessageWindow, id: string): Message | undefined {
  if (messages.parent === id) return thread.value?.parent;
  return messages.rows.value.find((message) => message.id === id);
}

const perPage = 50;

/** Loads the replies of a thread page by page. */
function repliesOf(parentMessageId: string): Source {
  const loadPage = async (direction: "older" | "newer", from?: string): Promise<Page> => {
    const query = { parentMessageId, limit: perPage, direction, continuationToken: from };
    const { replies, continuationToken } = await read("thread.list", query);
    const more = Boolean(continuationToken);
    return direction === "older"
      ? { messages: replies, hasOlder: more, hasNewer: false }
      : { messages: replies, hasOlder: Boolean(from), hasNewer: more };
  };
  return {
    maxRows: Number.POSITIVE_INFINITY,
    end: () => loadPage("older"),
    older: (reply) => loadPage("older", reply),
    newer: (reply) => loadPage("newer", reply),
    async around(reply) {
      const before = await loadPage("older", reply);
      const after = await loadPage("newer", before.messages.at(-1)?.id);
      return { ...after, messages: [...before.messages, ...after.messages], hasOlder: before.hasOlder };
    },
  };
}

/** The replies of the open thread, if it begins with this message. */
const replies = (parent: string | null) => (thread.peek()?.parent.id === parent ? thread.peek()?.replies : undefined);

/** Changes the first message of the open thread, if it has this id. */
function changeParent(id: string, next: (message: Message) => Message) {
  const open = thread.peek();
  if (open?.parent.id === id) thread.value = { ...open, parent: next(open.parent) };
}

on("newThreadReply", ({ reply, parentMessageId }) => replies(parentMessageId)?.add(reply));
on("updateThreadReply", ({ reply, parentMessageId }) => replies(parentMessageId)?.change(reply.id, replaceBy(reply)));
on("deleteThreadReply", ({ replyId, parentMessageId }) => replies(parentMessageId)?.remove(replyId));
on("updateMessage", ({ message }) => changeParent(message.id, replaceBy(message)));
on("deleteMessage", ({ messageId }) => closeThread(messageId));
on("threadReplyCountUpdated", ({ parentMessageId, replyCount }) =>
  changeParent(parentMessageId, (message) => ({ ...message, replyCount })),
);
on("reactionAdded", (event) => {
  replies(event.parentMessageId)?.change(event.messageId, withReaction(event));
  changeParent(event.messageId, withReaction(event));
});
on("reactionRemoved", (event) => {
  replies(event.parentMessageId)?.change(event.messageId, withoutReaction(event));
  changeParent(event.messageId, withoutReaction(event));
});
const refresh = () => void thread.peek()?.replies.refresh();
onResync(refresh);
on("gap", refresh);
