import { command, on, read } from "../wire/connection";
import type { CreateRole, Role, RoleHolder } from "../wire/types";
import { resource } from "./loader";

const lists = resource<readonly Role[]>({
  subject: "roles",
  load: async (communityId) => (await read("role.list", { communityId })).roles,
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

/** The roles of a community, oldest first. */
export const rolesIn = (communityId: string) => lists.at(communityId);

/** The members with a role, at most the first thousand. */
export const holdersOf = (communityId: string, roleId: string) => holders.at(`${communityId} ${roleId}`);

/** Creates a role. When this returns, `rolesIn` contains it. */
export async function createRole(settings: CreateRole): Promise<Role> {
  const role = await command("role.create", settings);
  rolesIn(settings.communityId).change((all) => (all.some(({ id }) => id === role.id) ? all : [...all, role]));
  return role;
}

const reloadRoles = ({ communityId }: { communityId: string }) => rolesIn(communityId).invalidate();
on("roleCreated", reloadRoles);
on("roleUpdated", reloadRoles);
on("roleDeleted", reloadRoles);

const reloadHolders = ({ communityId, roleId }: { communityId: string; roleId: string }) =>
  holdersOf(communityId, roleId).invalidate();
on("roleAssigned", reloadHolders);
on("roleUnassigned", reloadHolders);
