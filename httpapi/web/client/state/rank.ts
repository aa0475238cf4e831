import { communityOf } from "./community";
import { me } from "./me";
import { memberRoleIds, roleSummaries, rolesOf } from "./member-role";
import { isServerOwner } from "./permission";

// What the order of roles allows the user. It only decides what the page offers: the server checks again. Every answer
// is "no" until the roles are loaded, and "yes" if they can't be.

const rankOf = (communityId: string, userId: string) =>
  Math.max(0, ...rolesOf(communityId, userId).map(({ rank }) => rank));

function decide(communityId: string, userIds: string[], rule: (ownRank: number, topRank: number) => boolean): boolean {
  if (isServerOwner(me.value)) return true;
  const ownId = me.value?.id;
  if (!ownId) return false;
  const roles = roleSummaries(communityId);
  const missing = [roles, ...[ownId, ...userIds].map((id) => memberRoleIds(communityId, id))].filter(
    ({ value }) => value === undefined,
  );
  if (missing.length > 0) return missing.some(({ failure }) => failure);
  return rule(rankOf(communityId, ownId), Math.max(...(roles.value ?? []).map(({ rank }) => rank)));
}

const isOwner = (communityId: string, userId: string) =>
  communityOf(communityId)?.ownerId === userId || memberRoleIds(communityId, userId).value?.instanceOwner;

/** Whether the user owns the community or the server. */
export const actsAsOwner = (communityId: string) =>
  isServerOwner(me.value) || (!!me.value && communityOf(communityId)?.ownerId === me.value.id);

export const hasTopRole = (communityId: string) =>
  actsAsOwner(communityId) || decide(communityId, [], (own, top) => own === top);

/** Whether the user is above a member, and so may moderate them. */
export const outranks = (communityId: string, userId: string) =>
  decide(
    communityId,
    [userId],
    (own) => (actsAsOwner(communityId) || own > rankOf(communityId, userId)) && !isOwner(communityId, userId),
  );

/** Whether the user's rank allows changing the roles of a member. Holders of the top role may change each other's. */
export const mayChangeRolesOf = (communityId: string, userId: string) =>
  userId === me.value?.id ||
  decide(
    communityId,
    [userId],
    (own) => (own > rankOf(communityId, userId) || hasTopRole(communityId)) && !isOwner(communityId, userId),
  );

/** Whether the user's rank allows moving and deleting a role. */
export const isAboveRole = (communityId: string, { position }: { position: number }) =>
  decide(communityId, [], (own) =>
    rolesOf(communityId, me.value?.id ?? "").some(
      (role) => role.rank === own && !role.selfAssignable && role.position < position,
    ),
  );

/** Whether the user's rank allows editing and assigning a role. */
export const mayManageRole = (communityId: string, role: { position: number }) =>
  isAboveRole(communityId, role) || hasTopRole(communityId);
