import { signal } from "@preact/signals";
import type { Message } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { fromScreen, loadWithScreen } from "./initial-data";
import { loadable } from "./loader";
import { keepUsers } from "./user";

/** The people whom the user has blocked. */
export const blocked = loadable<ReadonlySet<string>>({
  subject: "blocks",
  storeAs: "blocked",
  async load() {
    const users = await fromScreen(
      (screen) => screen.blocked,
      () => read("block.list", {}),
    );
    keepUsers(users);
    return new Set(users.map(({ id }) => id));
  },
});
loadWithScreen(blocked);
blocked.follow(); // unread counts need it on every page

export const isBlocked = (userId: string) => blocked.value?.has(userId) ?? false;

// The event arrives on all devices of the user, also on the one that blocks.
on("blockUpdated", ({ userId, blocked: isBlockedNow }) =>
  blocked.change((ids) => new Set(isBlockedNow ? [...ids, userId] : [...ids].filter((id) => id !== userId))),
);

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
export const isFolded = ({ authorId, id }: Pick<Message, "authorId" | "id">) =>
  isBlocked(authorId ?? "") && !unfolded.value.has(id);

/** The folded messages in a row that begins at an index. Empty if the row begins earlier. */
export function foldedGroupAt(rows: readonly Message[], index: number): Message[] {
  const before = rows[index - 1];
  if (before && isFolded(before)) return [];
  const end = rows.findIndex((message, i) => i > index && !isFolded(message));
  return rows.slice(index, end < 0 ? undefined : end);
}
