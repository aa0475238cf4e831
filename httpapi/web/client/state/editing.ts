import { signal } from "@preact/signals";
import { recall, remember } from "../wire/memory";
import type { Conversation } from "./conversation";
import { keepDraft } from "./draft";
import { me } from "./me";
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

export function startEdit(messageId: string) {
  isJustStarted = true;
  editing.value = messageId;
  remember(storageKey, messageId);
}

export function stopEdit() {
  keepDraft(editDraftId(editing.peek() ?? ""), []);
  remember(storageKey, undefined);
  editing.value = undefined;
}

/** Starts to edit the user's last message that is loaded, in a conversation or in its open thread. */
export function editLast(where: Conversation, inThread: boolean) {
  const rows = inThread ? (thread.peek()?.replies.rows.peek() ?? []) : loadedRows(where);
  const own = rows.findLast(
    (message) =>
      message.authorId === me.peek()?.id &&
      !message.deletedAt &&
      !message.extra?.announces &&
      !message.extra?.poll &&
      !message.extra?.forwarded,
  );
  if (own) startEdit(own.id);
}
