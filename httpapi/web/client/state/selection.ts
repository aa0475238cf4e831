import { batch, signal } from "@preact/signals";
import { maxSelected } from "../sdk/limits";
import type { Message } from "../sdk/types";

// A moderator selects messages of one list, a channel or a thread, to delete them at once.

/** The id of the channel, or of the thread's first message, in which messages are being selected. */
export const selectingIn = signal<string>();

/** The ids of the selected messages, in the order of selection. */
export const selected = signal<ReadonlySet<string>>(new Set());

export const listOf = (message: Pick<Message, "channelId" | "parentMessageId">) =>
  message.parentMessageId ?? message.channelId ?? "";

/** Selects messages, up to the limit. A selection in another list ends. */
export function select(list: string, ids: readonly string[]) {
  const before = selectingIn.peek() === list ? selected.peek() : [];
  batch(() => {
    selectingIn.value = list;
    selected.value = new Set([...new Set([...before, ...ids])].slice(0, maxSelected));
  });
}

export function toggleSelected(list: string, id: string) {
  if (!selected.peek().has(id)) select(list, [id]);
  else selected.value = new Set([...selected.peek()].filter((other) => other !== id));
}

export function endSelection() {
  batch(() => {
    selectingIn.value = undefined;
    selected.value = new Set();
  });
}
