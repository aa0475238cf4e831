import { computed } from "@preact/signals";
import { systemClock } from "../sdk/clock";
import { on, read } from "../wire/connection";
import { inBatches } from "./batch";
import { fromScreen, loadWithScreen } from "./initial-data";
import { resource } from "./loader";
import { route } from "./route";
import { onSender } from "./sender";
import { keepUsers, nameOf, type User } from "./user";

/** All nicknames of a community by user id, or null if it has too many. */
const all = resource<ReadonlyMap<string, string> | null>({
  subject: "members",
  storeAs: "nicknames",
  async load(communityId) {
    const { nicknames, complete } = await fromScreen(
      (screen) => screen.nicknames,
      () => read("nickname.list", { communityId, userIds: "" }),
    );
    return complete ? new Map(nicknames.map(({ userId, nickname }) => [userId, nickname])) : null;
  },
});
loadWithScreen(all);

const keyOf = (communityId: string, userId: string) => `${communityId} ${userId}`;

/** The nicknames of the members that the page shows, in communities that have too many for `all`. */
const single = resource<string | null>({
  subject: "members",
  storeAs: "nickname",
  maxKeys: 5000,
  load: inBatches(systemClock, 100, async (keys) => {
    const pairs = keys.map((key) => key.split(" ") as [string, string]);
    const found = new Map<string, string>();
    for (const communityId of new Set(pairs.map(([id]) => id))) {
      const userIds = pairs.flatMap(([id, userId]) => (id === communityId ? userId : [])).join();
      const { nicknames } = await read("nickname.list", { communityId, userIds });
      for (const { userId, nickname } of nicknames) found.set(keyOf(communityId, userId), nickname);
    }
    return found;
  }),
});

/** A member's nickname, if there is one and it is loaded. */
export function nicknameIn(communityId: string | null | undefined, userId: string | undefined) {
  if (!communityId || !userId) return undefined;
  const known = all.at(communityId).value;
  if (known) return known.get(userId);
  const key = keyOf(communityId, userId);
  return (known === null ? single.at(key) : single.find(key))?.value ?? undefined;
}

type Named = Pick<User, "id" | "displayName" | "username">;

/** The name under which a user appears in a community. Without a community it is the same as `nameOf`. */
export const nameIn = (communityId: string | null | undefined, user: Named | undefined) =>
  nicknameIn(communityId, user?.id) ?? nameOf(user);

/** The community whose channel or settings the page shows. */
export const openCommunity = computed(() => ("communityId" in route.value ? route.value.communityId : undefined));

/** `nameIn` for the parts of the page that belong to the open conversation or settings. */
export const nameHere = (user: Named | undefined) => nameIn(openCommunity.value, user);

/** Like `nameHere`, but it doesn't ask for a single nickname. */
export function knownNameHere(user: Named | undefined) {
  const communityId = openCommunity.value ?? "";
  const isKnown = !communityId || all.at(communityId).value || single.find(keyOf(communityId, user?.id ?? ""));
  return isKnown ? nameHere(user) : nameOf(user);
}

/** Stores the users and nicknames of members that were part of a reply. Returns the users. */
export function keepMembers(
  communityId: string,
  members: readonly { userId: string; user?: User; nickname?: string }[],
) {
  if (!all.at(communityId).peek())
    for (const { userId, nickname } of members) single.at(keyOf(communityId, userId)).set(nickname ?? null);
  const users = members.flatMap(({ user }) => user ?? []);
  keepUsers(users);
  return users;
}

export function offerNickname(communityId: string, userId: string, nickname?: string) {
  if (!all.at(communityId).peek()) single.at(keyOf(communityId, userId)).offer(nickname ?? null);
}

on("nicknameChanged", ({ communityId, userId, nickname }) => {
  single.find(keyOf(communityId, userId))?.set(nickname);
  all.find(communityId)?.change((before) => {
    if (!before) return null;
    const after = new Map(before);
    if (nickname) after.set(userId, nickname);
    else after.delete(userId);
    return after;
  });
});
// A user who rejoins has missed the events in between.
on("memberAddedToCommunity", ({ communityId }) => {
  all.find(communityId)?.invalidate();
  for (const [key, nickname] of single.all()) if (key.startsWith(communityId)) nickname.invalidate();
});
onSender(({ user, member }) => user && member && offerNickname(member.communityId, user.id, member.nickname));
