import { computed, signal, untracked } from "@preact/signals";
import { command, on, onResync, read } from "../wire/connection";
import type { Friend, FriendRequests, PublicUser } from "../wire/types";
import { keepUsers } from "./user";

/** How the user and somebody else are related. "sent" and "received" are friend requests without an answer. */
export type Relation = "none" | "friends" | "sent" | "received";

interface Entry {
  relation: Relation;
  /** The id of the friendship or of the request. */
  id: string;
  user: PublicUser;
}

/** Friends and open requests by the ids of the people; undefined until they are loaded. */
const relations = signal<ReadonlyMap<string, Entry> | undefined>(undefined);
let loading: Promise<void> | undefined;

/** Returns the relations, and loads them when they are read for the first time. */
function loadedRelations() {
  if (!relations.value && !loading) untracked(refresh);
  return relations.value;
}

/** Fetches friends and requests. */
function loadFriends(): Promise<void> {
  loading ??= load().finally(() => {
    loading = undefined;
  });
  return loading;
}

async function load() {
  const [friends, { sent, received }] = await Promise.all([read("friend.list", {}), read("friend.requests", {})]);
  relations.value = entriesByUser(friends, sent, received);
  keepUsers([...relations.value.values()].map(({ user }) => user));
}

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
  const entries = loadedRelations();
  return entries && [...entries].filter(([, entry]) => entry.relation === relation).map(([id]) => id);
}

export const relationTo = (userId: string): Relation => loadedRelations()?.get(userId)?.relation ?? "none";

/** How many friend requests wait for the user's answer. */
export const openRequestCount = computed(() => peopleWithRelation("received")?.length ?? 0);

/** Sends a friend request, or accepts the one that the user has received. */
export async function befriend(userId: string) {
  await command("friend.request", { userId });
  await loadFriends();
}

/** Ends a friendship, withdraws a sent request, or declines a received one. */
export async function unfriend(userId: string) {
  const entry = relations.peek()?.get(userId);
  if (!entry) return;
  const { id } = entry;
  if (entry.relation === "friends") await command("friend.remove", { id });
  else if (entry.relation === "sent") await command("friend.cancel", { id });
  else await command("friend.decline", { id });
  const next = new Map(relations.peek());
  next.delete(userId);
  relations.value = next;
}

const refresh = () => void loadFriends().catch(() => undefined); // the next resync tries again
const refreshIfLoaded = () => relations.peek() && refresh();
onResync(refreshIfLoaded);
// A request in progress may return the relations from before this change, so another one follows it.
on("friendshipUpdated", () => void (loading ? loading.then(refreshIfLoaded, refreshIfLoaded) : refreshIfLoaded()));
on("userDeleted", ({ userId }) => relations.peek()?.has(userId) && refresh());
