import type { Friend, FriendRequests, PublicUser } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { loadable } from "./loader";
import { keepUsers } from "./user";

/** How the user and somebody else are related. "sent" and "received" are friend requests without an answer. */
export type Relation = "none" | "friends" | "sent" | "received";

interface Entry {
  relation: Relation;
  /** The id of the friendship or of the request. */
  id: string;
  user: PublicUser;
}

/** Friends and open requests by the ids of the people. */
export const relations = loadable<ReadonlyMap<string, Entry>>({
  subject: "friends",
  async load() {
    const [friends, { sent, received }] = await Promise.all([read("friend.list", {}), read("friend.requests", {})]);
    const entries = entriesByUser(friends, sent, received);
    keepUsers([...entries.values()].map(({ user }) => user));
    return entries;
  },
});

function entriesByUser(friends: Friend[], sent: FriendRequests["sent"], received: FriendRequests["received"]) {
  const entries: Entry[] = [
    ...friends.map(({ friendshipId, ...user }) => ({ relation: "friends" as const, id: friendshipId, user })),
    ...sent.map(({ id, userB }) => ({ relation: "sent" as const, id, user: userB })),
    ...received.map(({ id, userA }) => ({ relation: "received" as const, id, user: userA })),
  ];
  return new Map(entries.map((entry) => [entry.user.id, entry]));
}

/** The ids of all people with whom the user has this relation; undefined until they are loaded. */
export function peopleWithRelation(relation: Relation): string[] | undefined {
  const entries = relations.value;
  return entries && [...entries].filter(([, entry]) => entry.relation === relation).map(([id]) => id);
}

export const relationTo = (userId: string): Relation => relations.value?.get(userId)?.relation ?? "none";

/** Sends a friend request, or accepts the one that the user has received. */
export async function befriend(userId: string) {
  await command("friend.request", { userId });
  await relations.reload();
}

/** Ends a friendship, withdraws a sent request, or declines a received one. */
export async function unfriend(userId: string) {
  const entry = relations.peek()?.get(userId);
  if (!entry) return;
  const { id } = entry;
  if (entry.relation === "friends") await command("friend.remove", { id });
  else if (entry.relation === "sent") await command("friend.cancel", { id });
  else await command("friend.decline", { id });
  relations.change((all) => new Map([...all].filter(([, other]) => other.id !== id)));
}

on("friendshipUpdated", () => relations.invalidate());
on("userRestored", () => relations.invalidate());
on("userDeleted", ({ userId }) => relations.peek()?.has(userId) && relations.invalidate());
