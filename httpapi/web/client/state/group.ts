import { computed } from "@preact/signals";
import type { Failure } from "../sdk/failure";
import { maxStartGroups } from "../sdk/limits";
import type { DirectGroup, Message } from "../sdk/types";
import { text } from "../text";
import { list } from "../text/format";
import { command, on, read } from "../wire/connection";
import { hasInitialData, onInitialData, partOfInitialData } from "./initial-data";
import { loadable } from "./loader";
import { me } from "./me";
import { isRefusal } from "./resource";
import { go, pathOf, route } from "./route";
import { keepUsers, nameOf, userOf } from "./user";

/** The user's direct message groups, those with the latest messages first. */
export const groups = loadable<readonly DirectGroup[]>({
  subject: "directMessages",
  storeAs: "groups",
  enabled: hasInitialData,
  load: async () => received(await read("dm.list", {})),
});

const byId = computed(() => new Map(groups.value?.map((group) => [group.id, group])));

export const groupOf = (id: string): DirectGroup | undefined => byId.value.get(id);

/** The ids of the members besides the user himself. */
export const othersIn = (group: DirectGroup): string[] =>
  group.members.map(({ userId }) => userId).filter((id) => id !== me.value?.id);

/** The bot with which the user talks in a DM, if it is one. */
export const botIn = (groupId: string) => groupOf(groupId)?.members.find(({ user }) => user.bot)?.user;

/** A group without a name is called after its members. This many are named, the others are counted. */
const maxNames = 3;

/** Whether a conversation is a group DM, however few members it has left. */
export const isGroupDM = (id: string | null | undefined) => groupOf(id ?? "")?.isGroup ?? false;

/** The name of a group, or the names of the people in it. */
export function nameOfGroup(id: string): string {
  const group = groupOf(id);
  return group ? titleOf(group) : "";
}

/** Only a DM of two is called after a single person. */
export function titleOf(group: DirectGroup): string {
  if (group.name) return group.name;
  if (group.otherUserDeleted) return text.chat.deletedUser;
  const others = othersIn(group);
  if (others.length === 0) return group.isGroup ? text.people.emptyGroup : text.people.nobodyElse;
  const knownUsers = new Map(group.members.map(({ userId, user }) => [userId, user]));
  const names = others.slice(0, maxNames).map((userId) => nameOf(userOf(userId) ?? knownUsers.get(userId)));
  if (group.isGroup && others.length === 1) return text.people.groupWith(list(names));
  return list(others.length > maxNames ? [...names, text.chat.others(others.length - maxNames)] : names);
}

/** The time of the last message, or of the creation if there is none. */
const lastActivity = ({ lastMessage, createdAt }: DirectGroup) => lastMessage?.sentAt ?? createdAt;

const latestFirst = (all: readonly DirectGroup[]) =>
  [...all].sort((a, b) => (lastActivity(a) < lastActivity(b) ? 1 : -1));

/** Stores the members of groups that the server has sent, and sorts the groups. */
function received(all: readonly DirectGroup[]) {
  keepUsers(all.flatMap(({ members }) => members.map(({ user }) => user)));
  return latestFirst(all);
}

function addOrReplace(group: DirectGroup): DirectGroup {
  keepUsers(group.members.map(({ user }) => user));
  groups.change((all) => latestFirst([group, ...all.filter(({ id }) => id !== group.id)]));
  return group;
}

/** Fetches a group again, and removes it from the list if the user is no longer in it. */
export async function reloadGroup(id: string) {
  await read("dm.get", { id }).then(addOrReplace, (reason: Failure) =>
    isRefusal(reason) ? remove(id) : groups.invalidate(),
  );
}

function remove(id: string) {
  groups.change((all) => all.filter((group) => group.id !== id));
}

/** The user's conversation with a single person, if there is one. */
export const conversationWith = (userId: string): DirectGroup | undefined =>
  groups.value?.find((group) => !group.isGroup && othersIn(group)[0] === userId);

/**
 * Finds or creates a conversation with these people. With one person there is at most one; several people always get a
 * new group.
 */
export async function ensureConversation(users: string[], name?: string) {
  const [first = "", ...others] = users;
  const existing = others.length === 0 ? conversationWith(first) : undefined;
  return existing ?? addOrReplace(await command("dm.create", { userIds: users, name }));
}

/** Opens a conversation with these people. */
export async function writeTo(users: string[], name?: string) {
  go(pathOf.group((await ensureConversation(users, name)).id));
}

export async function addToGroup(id: string, userIds: string[]) {
  addOrReplace(await command("dm.addMembers", { id, userIds }));
}

export async function leaveGroup(id: string) {
  await command("dm.leave", { id });
  handleLeft(id);
}

function leavePageOf(id: string) {
  const currentRoute = route.peek();
  if (currentRoute.at === "group" && currentRoute.groupId === id) go("/friends", { replace: true });
}

function handleLeft(id: string) {
  leavePageOf(id);
  remove(id);
  setClosed(id, false);
}

const closedIds = partOfInitialData<readonly string[]>(
  "directMessages",
  (data) => data.closedDirectMessages ?? [],
  "closedGroups",
);

/** Whether the user has hidden a group from the list. */
export const isClosed = (id: string) => closedIds.value?.includes(id) ?? false;

function setClosed(id: string | null, closed: boolean) {
  if (!id || (closedIds.isCurrent && closedIds.peek()?.includes(id) === closed)) return;
  closedIds.change((ids) => [...ids.filter((other) => other !== id), ...(closed ? [id] : [])]);
}

/** Hides a group from the list on all devices, until someone writes there or the user opens it. */
export async function closeGroup(id: string) {
  await command("dm.close", { id });
  leavePageOf(id);
}

route.subscribe((currentRoute) => {
  if (currentRoute.at !== "group" || !closedIds.peek()?.includes(currentRoute.groupId)) return;
  read("dm.reopen", { id: currentRoute.groupId }).catch(() => undefined); // the list shows the open group anyway
});
on("dmClosedUpdated", ({ directMessageGroupId, closed }) => setClosed(directMessageGroupId, closed));
on("newDirectMessage", ({ message }) => setClosed(message.directMessageGroupId, false));
on("newThreadReply", ({ reply }) => setClosed(reply.directMessageGroupId, false));

/** The fields of a message that a group stores about its last message. */
const summaryOf = ({ id, authorId, spans, sentAt, extra }: Message) => ({
  id,
  authorId,
  spans,
  sentAt,
  call: extra?.call,
  extra: extra?.memberChange && extra,
});

function handleMessage({ message }: { message: Message }) {
  const id = message.directMessageGroupId;
  if (!id || message.parentMessageId) return;
  const group = byId.peek().get(id);
  if (!group) return void reloadGroup(id);
  addOrReplace({ ...group, lastMessage: summaryOf(message) });
}

onInitialData(({ directMessages }) => {
  groups.fill(received(directMessages));
  if (directMessages.length >= maxStartGroups) void groups.reload();
});
on("newDirectMessage", handleMessage);
on("dmGroupUpdated", ({ directMessageGroupId: id, userIds }) => {
  const own = me.peek()?.id;
  if (own && !userIds.includes(own)) handleLeft(id);
  else void reloadGroup(id);
});
on("updateMessage", ({ message }) => {
  const group = byId.peek().get(message.directMessageGroupId ?? "");
  if (group?.lastMessage?.id === message.id) addOrReplace({ ...group, lastMessage: summaryOf(message) });
});
on("deleteMessage", ({ messageId, directMessageGroupId }) => {
  const group = byId.peek().get(directMessageGroupId ?? "");
  if (group?.lastMessage?.id === messageId) void reloadGroup(group.id);
});
