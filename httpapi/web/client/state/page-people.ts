import { batch } from "@preact/signals";
import type { PageDetails } from "../sdk/types";
import { on } from "../wire/connection";
import { memberRoleIds } from "./member-role";
import { offerNickname } from "./nickname";
import { offerUser } from "./user";

/** For each page on its way, the users whom events have changed. The page may describe them as they were before. */
const changedMeanwhile = new Set<Set<string>>();

for (const name of [
  "userProfileUpdated",
  "nicknameChanged",
  "roleAssigned",
  "roleUnassigned",
  "userTimedOut",
  "timeoutRemoved",
  "userKicked",
  "userBanned",
] as const)
  on(name, ({ userId }) => {
    for (const changed of changedMeanwhile) changed.add(userId);
  });

/** Waits for a page of messages, and stores what it says about its people, so that their names appear with it. */
export async function withPeople<T extends { details?: PageDetails }>(request: Promise<T>): Promise<T> {
  const changed = new Set<string>();
  changedMeanwhile.add(changed);
  const page = await request.finally(() => changedMeanwhile.delete(changed));
  const { users = [], communityId = "", nicknames, members } = page.details ?? {};
  batch(() => {
    for (const user of users.filter(({ id }) => !changed.has(id))) {
      const isOfUser = ({ userId }: { userId: string }) => userId === user.id;
      offerUser(user);
      if (nicknames) offerNickname(communityId, user.id, nicknames.find(isOfUser)?.nickname);
      if (members) memberRoleIds(communityId, user.id).offer(members.find(isOfUser) ?? null);
    }
  });
  return page;
}
