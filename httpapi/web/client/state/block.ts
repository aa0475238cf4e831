import { signal } from "@preact/signals";
import { command, on, onResync, read } from "../wire/connection";
import type { Message } from "../wire/types";
import { keepUsers } from "./user";

/** The people whom the user has blocked. */
export const blocked = signal<ReadonlySet<string>>(new Set());

export const isBlocked = (userId: string) => blocked.value.has(userId);

async function load() {
  const users = await read("block.list", {});
  keepUsers(users);
  blocked.value = new Set(users.map(({ id }) => id));
}
onResync(load);

// The event arrives on all devices of the user, also on the one that blocks.
on("blockUpdated", ({ userId, blocked: isBlockedNow }) => {
  const otherIds = [...blocked.peek()].filter((id) => id !== userId);
  blocked.value = new Set(isBlockedNow ? [...otherIds, userId] : otherIds);
});

export async function block(userId: string) {
  await command("block.add", { userId });
}

export async function unblock(userId: string) {
  await command("block.remove", { userId });
}

/** The ids of blocked people's messages that the user has unfolded. They are folded again when the page reloads. */
const unfolded = signal<ReadonlySet<string>>(new Set());

export const unfold = (messages: readonly Message[]) => {
  unfolded.value = new Set([...unfolded.peek(), ...messages.map(({ id }) => id)]);
};

/** Whether a message is folded away because its author is blocked. */
export const isFolded = ({ authorId, id }: Message) => isBlocked(authorId ?? "") && !unfolded.value.has(id);

/** The folded messages in a row that begins at an index. Empty if the row begins earlier. */
export function foldedGroupAt(rows: readonly Message[], index: number): Message[] {
  const before = rows[index - 1];
  if (before && isFolded(before)) return [];
  const end = rows.findIndex((message, i) => i > index && !isFolded(message));
  return rows.slice(index, end < 0 ? undefined : end);
}
