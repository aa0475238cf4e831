import { systemClock } from "../sdk/clock";
import type { MemberRoleIDs, RoleSummary } from "../sdk/types";
import { text } from "../text";
import { on, read } from "../wire/connection";
import { inBatches } from "./batch";
import { crowdDelay } from "./community-permission";
import { fromScreen, loadWithScreen } from "./initial-data";
import { resource } from "./loader";
import { me } from "./me";
import { readableColor } from "./role-color";
import { onSender } from "./sender";

// What every member knows about roles. The permissions of roles are in role.ts, which only the settings need.

const summaries = resource<readonly RoleSummary[]>({
  subject: "roles",
  storeAs: "roles",
  load: (communityId) =>
    fromScreen(
      (screen) => screen.roles,
      () => read("role.summaries", { communityId }),
    ),
});
loadWithScreen(summaries);

const batches = new Map<string, (userId: string) => Promise<MemberRoleIDs | null>>();

const members = resource<MemberRoleIDs | null>({
  subject: "roles",
  storeAs: "memberRoles",
  maxKeys: 5000,
  load(key) {
    const [communityId = "", userId = ""] = key.split(" ");
    const batch =
      batches.get(communityId) ??
      inBatches(systemClock, 100, async (userIds) => {
        const found = await read("role.ofMembers", { communityId, userIds });
        return new Map(found.map((member) => [member.userId, member]));
      });
    batches.set(communityId, batch);
    return batch(userId);
  },
});

/** The roles of a community, the highest first. */
export const roleSummaries = (communityId: string) => summaries.at(communityId);

/** The roles that members of a community can choose themselves. */
export const selfAssignableRoles = (communityId: string) =>
  roleSummaries(communityId).value?.filter((role) => role.selfAssignable) ?? [];

/** The ids of a user's roles, and their timeout. The value is null for a user who is not a member. */
export const memberRoleIds = (communityId: string, userId: string) => members.at(`${communityId} ${userId}`);

export const loadedRoleIds = (communityId: string, userId: string) =>
  members.find(`${communityId} ${userId}`)?.value?.roleIds ?? [];

/** The roles of a member that are loaded, the highest first. */
export function rolesOf(communityId: string, userId: string): RoleSummary[] {
  const ids = memberRoleIds(communityId, userId).value?.roleIds;
  return roleSummaries(communityId).value?.filter(({ id }) => ids?.includes(id)) ?? [];
}

/** Whether the user has a role. */
export const hasRole = (communityId: string | undefined, roleId: string | null | undefined) =>
  !!communityId && !!roleId && !!me.value && rolesOf(communityId, me.value.id).some(({ id }) => id === roleId);

const defaultNames = ["Community Admin", "Moderator", "Member"];

/** The name of a role. Default roles are translated, unless an imported role has taken their name. */
export const roleName = ({ name, kind }: { name: string; kind?: string }) =>
  (defaultNames.includes(name) && text.role.defaultRoles[kind as keyof typeof text.role.defaultRoles]) || name;

/**
 * The style of a member's name: the color of their highest role that has one. In a community with such roles the other
 * names are neutral, so that a color always means a role.
 */
export function nameStyle(communityId: string | undefined, userId: string | undefined) {
  if (!communityId || !userId || !roleSummaries(communityId).value?.some(({ color }) => color)) return undefined;
  const color = rolesOf(communityId, userId).find((role) => role.color)?.color;
  return { "--id-text": color ? readableColor(color) : "var(--fg-1)" };
}

/** Calls `reload` when the roles of a community have changed. A new order is an event for each role, but one call. */
export function onRolesChanged(reload: (communityId: string) => void) {
  const due = new Set<string>();
  const collect = ({ communityId }: { communityId: string }) => {
    due.add(communityId);
    queueMicrotask(() => due.delete(communityId) && reload(communityId));
  };
  on("roleCreated", collect);
  on("roleUpdated", collect);
  on("roleDeleted", collect);
}

onRolesChanged((communityId) => summaries.find(communityId)?.invalidate());

function setRole(change: { communityId: string; userId: string; roleId: string }, has: boolean) {
  const { communityId, userId, roleId } = change;
  members.find(`${communityId} ${userId}`)?.change((before) => {
    const others = before?.roleIds.filter((id) => id !== roleId) ?? [];
    return { ...before, userId, instanceOwner: !!before?.instanceOwner, roleIds: has ? [...others, roleId] : others };
  });
}

on("roleAssigned", (event) => setRole(event, true));
on("roleUnassigned", (event) => setRole(event, false));
const setTimedOut = (event: { communityId: string; userId: string; expiresAt?: string }) =>
  members
    .find(`${event.communityId} ${event.userId}`)
    ?.change((before) => before && { ...before, timedOutUntil: event.expiresAt });
on("userTimedOut", setTimedOut);
on("timeoutRemoved", setTimedOut);
const forgetMember = ({ communityId, userId }: { communityId: string; userId: string }) =>
  members.find(`${communityId} ${userId}`)?.set(null);
on("userKicked", forgetMember);
on("userBanned", forgetMember);
// A user who rejoins has missed the events in between.
on("memberAddedToCommunity", ({ communityId }) => {
  summaries.find(communityId)?.invalidate();
  reloadMemberRoles(communityId);
});

export function reloadMemberRoles(communityId: string) {
  for (const [key, member] of members.all()) if (key.startsWith(communityId)) member.invalidate();
}

// A change of many members is a series of these events, so the client waits for the last.
const bulkTimers = new Map<string, number>();
on("roleMembersChanged", ({ communityId }) => {
  clearTimeout(bulkTimers.get(communityId));
  bulkTimers.set(communityId, setTimeout(reloadMemberRoles, 2000 + crowdDelay(communityId), communityId));
});
onSender(({ user, member }) => {
  if (!user || !member) return;
  const roles = { userId: user.id, roleIds: member.roleIds, instanceOwner: user.role === "OWNER" };
  const known = memberRoleIds(member.communityId, user.id);
  if (known.peek() === null)
    known.set(roles); // the user has rejoined
  else known.offer(roles);
});
