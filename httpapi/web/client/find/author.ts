import { Failure } from "../sdk/failure";
import { keepMembers } from "../state/nickname";
import { isRefusal } from "../state/resource";
import type { User } from "../state/user";
import { read } from "../wire/connection";

/** Finds people by a part of their name: the members of a community, or else others whom the user can find. */
export async function findAuthors(part: string, communityId: string | undefined, limit: number): Promise<User[]> {
  const users = communityId ? await findMembers(communityId, part, limit) : [];
  return users.length > 0 ? users : read("user.search", { q: part, limit }); // former members have messages, too
}

/** Finds nobody for a user who may not list the members. */
async function findMembers(communityId: string, query: string, limit: number): Promise<User[]> {
  try {
    return keepMembers(communityId, await read("member.search", { communityId, query, limit, order: "relevance" }));
  } catch (reason) {
    if (reason instanceof Failure && isRefusal(reason)) return [];
    throw reason;
  }
}
