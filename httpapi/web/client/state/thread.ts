import { batch, computed, signal } from "@preact/signals";
import type { Message } from "../sdk/types";
import { command, on, onResync, read } from "../wire/connection";
import { conversationOf } from "./conversation";
import { me } from "./me";
import { onReactions, replaceBy } from "./reaction";
import { withoutQuoteOf, withQuoteOf } from "./reply";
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
/** The first message of a thread that was deleted while it was open. */
export const deletedThread = signal<string | undefined>(undefined);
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
  const replies = new MessageWindow(conversationOf(parent), repliesOf(id), id);
  batch(() => {
    deletedThread.value = undefined;
    subscribed.value = details.isSubscribed;
    thread.value = { parent, replies };
  });
  await replies.toEnd();
}

export function closeThread(id: string) {
  if (openedId === id) openedId = undefined;
  if (deletedThread.peek() === id) deletedThread.value = undefined;
  if (thread.peek()?.parent.id === id) thread.value = undefined;
}

export async function setSubscribed(isOn: boolean) {
  const parentMessageId = openedId ?? "";
  await command(isOn ? "thread.subscribe" : "thread.unsubscribe", { parentMessageId });
  showSubscribed(parentMessageId, isOn);
}

function showSubscribed(parentId: string, isOn: boolean) {
  if (thread.peek()?.parent.id === parentId) subscribed.value = isOn;
}

function refreshSubscribed(parentMessageId: string) {
  read("thread.get", { parentMessageId }).then(
    ({ isSubscribed }) => showSubscribed(parentMessageId, isSubscribed),
    () => undefined, // the thread is gone, or the next connection asks again
  );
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

/** Changes all messages of the open thread, as `MessageWindow.changeEach` does. */
function changeEach(next: (message: Message) => Message) {
  const open = thread.peek();
  open?.replies.changeEach(next);
  if (open && next(open.parent) !== open.parent) changeParent(open.parent.id, next);
}

on("updateMessage", ({ message }) => changeEach(withQuoteOf(message)));
on("deleteMessage", ({ messageId }) => changeEach(withoutQuoteOf(messageId)));
on("newThreadReply", ({ reply, parentMessageId }) => replies(parentMessageId)?.add(reply));
on("threadSubscriptionUpdated", ({ parentMessageId, isSubscribed }) => showSubscribed(parentMessageId, isSubscribed));
// Without that event, the server subscribes those who reply, and with the first reply an author who hasn't unfollowed.
on("newThreadReply", ({ reply, parentMessageId }) => {
  const first = thread.peek()?.parent;
  if (first?.id !== parentMessageId) return;
  const userId = me.peek()?.id;
  if (reply.authorId === userId) subscribed.value = true;
  else if (first.replyCount === 0 && first.authorId === userId) refreshSubscribed(parentMessageId);
});
on("updateThreadReply", ({ reply, parentMessageId }) => replies(parentMessageId)?.change(reply.id, replaceBy(reply)));
on("deleteThreadReply", ({ replyId, parentMessageId }) => replies(parentMessageId)?.remove(replyId));
on("updateMessage", ({ message }) => changeParent(message.id, replaceBy(message)));
on("deleteMessage", ({ messageId }) => {
  const isOpen = messageId === openedId || messageId === deletedThread.peek();
  closeThread(messageId);
  if (isOpen) deletedThread.value = messageId;
});
on("threadReplyCountUpdated", ({ parentMessageId, replyCount, lastReplyAt }) =>
  changeParent(parentMessageId, (message) => ({ ...message, replyCount, lastReplyAt })),
);
on("messagePinned", ({ messageId, pinnedAt }) =>
  changeParent(messageId, (message) => ({ ...message, pinned: true, pinnedAt })),
);
on("messageUnpinned", ({ messageId }) => changeParent(messageId, (message) => ({ ...message, pinned: false })));
onReactions(({ messageId, parentMessageId }, change) => {
  replies(parentMessageId)?.change(messageId, change);
  changeParent(messageId, change);
});
function refresh() {
  const deleted = deletedThread.peek();
  if (deleted) openThread(deleted).catch(() => undefined); // it succeeds if the thread was restored
  const open = thread.peek();
  if (!open) return;
  void open.replies.refreshAnew(); // reports a failure of the connection or a refusal
  refreshSubscribed(open.parent.id);
  read("message.get", { id: open.parent.id }).then(
    (parent) => changeParent(parent.id, replaceBy(parent)),
    () => undefined,
  );
}
onResync(refresh);
on("gap", refresh);

/** The accepted reply of the open post. */
export const answerId = computed(() => thread.value?.parent.extra?.thread?.answerId);
