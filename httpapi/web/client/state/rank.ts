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

const ownsServer = (communityId: string, userId: string) => memberRoleIds(communityId, userId).value?.instanceOwner;

/** Whether the user is above a member, and so may moderate them. */
export const outranks = (communityId: string, userId: string) =>
  decide(communityId, [userId], (own) => own > rankOf(communityId, userId) && !ownsServer(communityId, userId));

/** Whether the user's rank allows changing the roles of a member. Holders of the top role may change each other's. */
export const mayChangeRolesOf = (communityId: string, userId: string) =>
  userId === me.value?.id ||
  decide(
    communityId,
    [userId],
    (own, top) => (own > rankOf(communityId, userId) || own === top) && !ownsServer(communityId, userId),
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
  isAboveRole(communityId, role) || decide(communityId, [], (own, top) => own === top);
