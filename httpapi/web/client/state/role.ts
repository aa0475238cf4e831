import type { CreateRole, Role, RoleHolder } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { resource } from "./loader";
import { onRolesChanged } from "./member-role";
import { type Page, pageOf, readPages } from "./pages";
import type { Resource } from "./resource";

const lists = resource<readonly Role[]>({
  subject: "roles",
  load: async (communityId) => highestFirst((await read("role.list", { communityId })).roles),
});

const limit = 100;

export const holderPages = (communityId: string, roleId: string) => async (continuationToken?: string) =>
  pageOf(await read("role.users", { communityId, roleId, limit, continuationToken }), limit, ({ userId }) => userId);

const holders: Resource<Page<RoleHolder>> = resource({
  subject: "members",
  maxAge: 0, // members lose their roles without an event when they leave
  load(key) {
    const [communityId = "", roleId = ""] = key.split(" ");
    return readPages(holderPages(communityId, roleId), holders.at(key).peek()?.rows.length ?? 0);
  },
});

const counts = resource({
  subject: "roles",
  maxAge: 0,
  async load(communityId) {
    const roles = await read("role.summaries", { communityId, memberCounts: "true" });
    return new Map(roles.map(({ id, memberCount }) => [id, memberCount]));
  },
});

/** How many members have each role. */
export const holderCounts = (communityId: string) => counts.at(communityId);

/** Whether this is the role that every new member gets. */
export const isMemberRole = ({ kind }: Pick<Role, "kind">) => kind === "MEMBER";

const highestFirst = (roles: readonly Role[]): Role[] =>
  [...roles].sort((a, b) => Number(isMemberRole(a)) - Number(isMemberRole(b)) || a.position - b.position);

/** The roles of a community with their permissions, the highest first. */
export const rolesIn = (communityId: string) => lists.at(communityId);

/** The members with a role. */
export const holdersOf = (communityId: string, roleId: string) => holders.at(`${communityId} ${roleId}`);

/** Creates a role. When this returns, `rolesIn` contains it. */
export async function createRole(settings: CreateRole): Promise<Role> {
  const role = await command("role.create", settings);
  rolesIn(settings.communityId).change((all) =>
    all.some(({ id }) => id === role.id) ? all : highestFirst([...all, role]),
  );
  return role;
}

onRolesChanged((communityId) => {
  rolesIn(communityId).invalidate();
  holderCounts(communityId).invalidate();
});

function reloadHolders({ communityId, roleId }: { communityId: string; roleId: string }) {
  holdersOf(communityId, roleId).invalidate();
  holderCounts(communityId).invalidate();
}
on("roleAssigned", reloadHolders);
on("roleUnassigned", reloadHolders);
on("roleMembersChanged", reloadHolders);
