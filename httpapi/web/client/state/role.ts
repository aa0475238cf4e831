import { command, on, read } from "../wire/connection";
import type { CreateRole, Role, RoleHolder } from "../wire/types";
import { resource } from "./loader";
import { onRolesChanged } from "./member-role";

const lists = resource<readonly Role[]>({
  subject: "roles",
  load: async (communityId) => highestFirst((await read("role.list", { communityId })).roles),
});

const holders = resource<readonly RoleHolder[]>({
  subject: "members",
  load(key) {
    const [communityId = "", roleId = ""] = key.split(" ");
    return read("role.users", { communityId, roleId });
  },
});

/** Whether this is the role that every new member gets. */
export const isMemberRole = ({ kind }: Pick<Role, "kind">) => kind === "MEMBER";

const highestFirst = (roles: readonly Role[]): Role[] =>
  [...roles].sort((a, b) => Number(isMemberRole(a)) - Number(isMemberRole(b)) || a.position - b.position);

/** The roles of a community with their permissions, the highest first. */
export const rolesIn = (communityId: string) => lists.at(communityId);

/** The members with a role, at most the first thousand. */
export const holdersOf = (communityId: string, roleId: string) => holders.at(`${communityId} ${roleId}`);

/** Creates a role. When this returns, `rolesIn` contains it. */
export async function createRole(settings: CreateRole): Promise<Role> {
  const role = await command("role.create", settings);
  rolesIn(settings.communityId).change((all) =>
    all.some(({ id }) => id === role.id) ? all : highestFirst([...all, role]),
  );
  return role;
}

/** Puts all roles but Member in a new order, the highest first. */
export async function reorderRoles(communityId: string, roles: readonly Role[]) {
  rolesIn(communityId).set(await command("role.reorder", { communityId, roleIds: roles.map(({ id }) => id) }));
}

onRolesChanged((communityId) => rolesIn(communityId).invalidate());

const reloadHolders = ({ communityId, roleId }: { communityId: string; roleId: string }) =>
  holdersOf(communityId, roleId).invalidate();
on("roleAssigned", reloadHolders);
on("roleUnassigned", reloadHolders);
