import { signal } from "@preact/signals";
import type { Message } from "../sdk/types";
import { recall, remember } from "../wire/memory";
import type { Conversation } from "./conversation";
import { draftOf, keepDraft, plainText } from "./draft";
import { isFromServer } from "./extra";
import { me } from "./me";
import { answerTo, editAgain, outgoingIn } from "./outbox";
import { thread } from "./thread";
import { loadedRows } from "./timeline";

const storageKey = "draft:editing";

/** The id of the message that the user is editing in the message list. */
export const editing = signal(recall(storageKey));

/** An edit is a draft until it's saved or canceled. */
export const editDraftId = (messageId: string) => `edit:${messageId}`;

let isJustStarted = false;

/** True once after `startEdit`. An edit that is only shown again must not take the focus, which would scroll to it. */
export function takesFocus(): boolean {
  const result = isJustStarted;
  isJustStarted = false;
  return result;
}

/** The first message of an open thread is shown twice. Its editor is in the thread, unless the user chose the other one. */
export const editsBesideThread = signal(false);

export function startEdit(messageId: string, isInThread: boolean) {
  editsBesideThread.value = !isInThread;
  isJustStarted = true;
  editing.value = messageId;
  remember(storageKey, messageId);
}

export function stopEdit() {
  keepDraft(editDraftId(editing.peek() ?? ""), []);
  remember(storageKey, undefined);
  editing.value = undefined;
}

export const isEditable = ({ authorId, deletedAt, extra }: Message) =>
  authorId === me.value?.id &&
  !(deletedAt || isFromServer({ extra }) || extra?.poll || extra?.forwarded || extra?.thread?.emptied);

/** Starts to edit the user's last message, in a conversation or in its open thread. One that can't be sent returns to the text box. */
export async function editLast(where: Conversation, parent?: string) {
  const unsent = outgoingIn(where, parent).at(-1);
  const open = parent ? thread.peek() : undefined;
  const rows = open ? [open.parent, ...open.replies.rows.peek()] : loadedRows(where);
  const last = rows.findLast(isEditable);
  if (!unsent || (last && unsent.state === "refused" && unsent.at < last.sentAt))
    return last && startEdit(last.id, !!parent);
  const place = location.href;
  const id = await answerTo(unsent.nonce);
  if (place !== location.href || editing.peek() || plainText(draftOf(parent ?? where.id))) return; // the user has moved on
  const stuck = outgoingIn(where, parent).find((m) => m.nonce === unsent.nonce && (m.isDelayed || m.reason));
  if (id) startEdit(id, !!parent);
  else if (stuck && !stuck.mayBeStored && !stuck.sticker) editAgain(stuck.nonce);
}
