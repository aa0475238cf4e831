import { systemClock } from "../sdk/clock";
import type { Message, StaffUser } from "../sdk/types";
import { text } from "../text";
import { list } from "../text/format";
import { on, read } from "../wire/connection";
import { isAcquaintance } from "./acquaintance";
import { inBatches } from "./batch";
import { channelOf } from "./channel";
import { communityOf } from "./community";
import { type Conversation, conversationOf } from "./conversation";
import { groupOf } from "./group";
import { resource } from "./loader";
import { me } from "./me";
import { loadedRoleIds, memberRoleIds, onRolesChanged, roleSummaries } from "./member-role";
import { isServerOwner } from "./permission";
import { authorOf, type User } from "./user";

/** What the mark beside the name of a staff member says. */
export interface Staff {
  description: string;
}

const outside = resource<StaffUser | null>({
  subject: "roles",
  maxAge: 60_000, // roles of the server have no events
  maxKeys: 1000,
  load: inBatches(systemClock, 100, async (userIds) => {
    const found = await read("user.staff", { userIds });
    return new Map(found.map((one) => [one.userId, one]));
  }),
});

/**
 * Whether a user is staff of a community or, without one, of the server or a community that both share. Pass `roleIds`
 * if they are at hand. Bots are never staff, because members can make them say things.
 */
export function staffOf(user: User | undefined, communityId?: string, roleIds?: readonly string[]): Staff | undefined {
  if (!user?.id || user.bot || user.placeholder) return undefined;
  if (isServerOwner(user)) return ofServer();
  if (!communityId) return staffOutside(user.id);
  const ids = roleIds ?? memberRoleIds(communityId, user.id).value?.roleIds;
  const isStaff =
    communityOf(communityId)?.ownerId === user.id ||
    roleSummaries(communityId).value?.some(({ id, staff }) => staff && ids?.includes(id));
  return isStaff ? { description: text.staff.ofThisCommunity } : undefined;
}

const ofServer = (): Staff => ({ description: text.staff.ofServer });

function staffOutside(userId: string): Staff | undefined {
  const found = userId === me.value?.id ? undefined : outside.at(userId).value;
  if (found?.ofServer) return ofServer();
  const names = found?.communityIds.flatMap((id) => communityOf(id)?.name ?? []) ?? [];
  if (names.length === 0) return undefined;
  return { description: text.staff.ofCommunities({ count: names.length, names: list(names) }) };
}

/**
 * The community of a channel, or "" for a group DM, if someone could pose as staff there. A DM has the mark in its
 * header.
 */
function markedPlace({ kind, id }: Conversation) {
  if (kind === "group") return groupOf(id)?.isGroup ? "" : undefined;
  const community = communityOf(channelOf(id)?.communityId ?? "");
  return community?.audience === "KNOWN" ? undefined : community?.id;
}

/** `staffOf` for someone who has written in a channel or DM. */
export function staffAt(user: User | undefined, where: Conversation) {
  const place = markedPlace(where);
  if (!user || place === undefined) return undefined;
  const staff = staffOf(user, place);
  return staff && !place && (user.id === me.value?.id || isAcquaintance(user.id)) ? undefined : staff;
}

/** The user's mark on a message that is being sent. It loads no roles, because the sent message brings them. */
export function ownStaffAt(where: Conversation) {
  const communityId = markedPlace(where);
  return communityId ? staffOf(me.value, communityId, loadedRoleIds(communityId, me.value?.id ?? "")) : undefined;
}

/** A message that appears under another name or avatar, like a webhook's, has no mark. */
export const staffAuthorOf = (message: Message) =>
  message.extra?.name || message.extra?.avatarId || message.extra?.bot
    ? undefined
    : staffAt(authorOf(message), conversationOf(message));

function reloadAll() {
  for (const [, one] of outside.all()) one.invalidate();
}

onRolesChanged(reloadAll);
for (const name of ["roleMembersChanged", "communityUpdated", "memberAddedToCommunity"] as const) on(name, reloadAll);
for (const name of ["roleAssigned", "roleUnassigned", "userKicked", "userBanned"] as const)
  on(name, ({ userId }) => outside.find(userId)?.invalidate());
