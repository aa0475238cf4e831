import { type Signal, signal } from "@preact/signals";
import { command, on, onResync, read } from "../wire/connection";
import type { CreateRole, Role, RoleHolder } from "../wire/types";

/** The roles by community. */
const lists = new Map<string, Signal<readonly Role[] | undefined>>();
/** The members with a role, by "<community> <role>". */
const holders = new Map<string, Signal<readonly RoleHolder[] | undefined>>();

/** Whether this is the role that every new member gets. */
export const isMemberRole = (role: Role) => role.isDefault && role.name === "Member";

/** The roles of a community, oldest first; undefined until they are known. */
export function rolesOf(communityId: string): readonly Role[] | undefined {
  let list = lists.get(communityId);
  if (!list) {
    list = signal(undefined);
    lists.set(communityId, list);
    void load(communityId);
  }
  return list.value;
}

async function load(communityId: string) {
  const { roles } = await read("role.list", { communityId }).catch(() => ({ roles: [] })); // no permission
  const list = lists.get(communityId);
  if (list) list.value = roles;
}

/** The members with a role, at most the first thousand; undefined until they are loaded. */
export function holdersOf(communityId: string, roleId: string): readonly RoleHolder[] | undefined {
  const key = `${communityId} ${roleId}`;
  let list = holders.get(key);
  if (!list) {
    list = signal(undefined);
    holders.set(key, list);
    void loadHolders(key);
  }
  return list.value;
}

async function loadHolders(key: string) {
  const [communityId = "", roleId = ""] = key.split(" ");
  const list = holders.get(key);
  const found = await read("role.users", { communityId, roleId }).catch(() => []); // the role was deleted
  if (list) list.value = found;
}

/** Creates a role. When this returns, `rolesOf` contains it. */
export async function createRole(settings: CreateRole): Promise<Role> {
  const role = await command("role.create", settings);
  const list = lists.get(settings.communityId);
  if (list?.value && !list.value.some(({ id }) => id === role.id)) list.value = [...list.value, role];
  return role;
}

const reloadRoles = ({ communityId }: { communityId: string }) => {
  if (lists.has(communityId)) void load(communityId);
};
on("roleCreated", reloadRoles);
on("roleUpdated", reloadRoles);
on("roleDeleted", reloadRoles);

const reloadHolders = ({ communityId, roleId }: { communityId: string; roleId: string }) => {
  const key = `${communityId} ${roleId}`;
  if (holders.has(key)) void loadHolders(key);
};
on("roleAssigned", reloadHolders);
on("roleUnassigned", reloadHolders);

onResync(() => {
  for (const communityId of lists.keys()) void load(communityId);
  for (const key of holders.keys()) void loadHolders(key);
});
