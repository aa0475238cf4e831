import { signal } from "@preact/signals";
import { systemClock } from "../sdk/clock";
import type { PublicUser } from "../sdk/types";
import { text } from "../text";
import { on, read } from "../wire/connection";
import { inBatches } from "./batch";
import { resource } from "./loader";
import { onSender } from "./sender";

/** What the client knows about a person. Most replies contain only some fields. */
export type User = Pick<PublicUser, "id" | "username" | "displayName" | "avatarUrl"> & Partial<PublicUser>;

const users = resource<User | null>({
  subject: "profiles",
  storeAs: "user",
  maxKeys: 5000,
  load: inBatches(systemClock, 100, async (ids) => {
    const found = await read("user.multi", { userIds: ids.join(",") });
    return new Map(found.map((user) => [user.id, user]));
  }),
});

/**
 * The accounts that were deleted since the page was loaded. Loaded messages, search results and late replies still have
 * their ids and names.
 */
const deleted = signal<ReadonlySet<string>>(new Set());

/** Whether the id belongs to a deleted account. The server sends null in place of such an id. */
export const isDeleted = (id: string | null | undefined) => !id || deleted.value.has(id);

/** What stands in place of a deleted account. It has no id, because the id determines the default avatar. */
export const deletedUser = (): User => ({ id: "", username: "", displayName: text.chat.deletedUser, avatarUrl: null });

/** A user by his id; undefined until he is loaded. Components that have read it are then rendered again. */
export function userOf(id: string): User | undefined {
  if (!id) return undefined;
  return deleted.value.has(id) ? deletedUser() : (users.at(id).value ?? undefined);
}

/** The author of a message; undefined until he is loaded. */
export const authorOf = ({ authorId }: { authorId: string | null }) => (authorId ? userOf(authorId) : deletedUser());

export const nameOf = (user: Pick<User, "displayName" | "username"> | undefined) =>
  user?.displayName || user?.username || "";

/** Stores users that were part of a reply. */
export function keepUsers(received: (User | null | undefined)[]) {
  for (const user of received) if (user) users.at(user.id).merge((before) => ({ ...before, ...user }));
}

/** Stores a user, unless events have kept the stored one up to date. */
export const offerUser = (user: User) => users.at(user.id).offer({ ...users.at(user.id).peek(), ...user });

/** Loads the full public profile of a user. Other replies contain only a part of it. */
export async function loadUser(id: string) {
  keepUsers([await read("user.get", { id })]);
}

on("userProfileUpdated", ({ userId, ...change }) =>
  users.find(userId)?.change((user) => user && { ...user, ...change }),
);
on("userDeleted", ({ userId }) => {
  deleted.value = new Set(deleted.peek()).add(userId);
});
on("userRestored", ({ userId }) => {
  deleted.value = new Set([...deleted.peek()].filter((id) => id !== userId));
  users.find(userId)?.invalidate();
});
onSender(({ user }) => user && offerUser(user));
