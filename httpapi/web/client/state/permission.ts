import { type Signal, signal } from "@preact/signals";
import { connectionState, on, onResync, read } from "../wire/connection";
import type { Action } from "../wire/types";
import { me } from "./me";

/** What the user may do, by community. The key `instanceWide` has his rights on the whole instance. */
const actionsByCommunity = new Map<string, Signal<ReadonlySet<string>>>();
const instanceWide = "";

/**
 * Whether the user may do something in a community or, without one, in the whole instance.
 * Roles of the instance grant nothing within communities.
 */
export function may(action: Action, communityId = instanceWide): boolean {
  return me.value?.role === "OWNER" || actionsIn(communityId).has(action);
}

/** Whether the user may create invites into a community, by a role there or by a role of the instance. */
export const mayInvite = (communityId: string) => may("CREATE_INVITE", communityId) || may("CREATE_INSTANCE_INVITE");

function actionsIn(communityId: string): ReadonlySet<string> {
  let actions = actionsByCommunity.get(communityId);
  if (!actions) {
    actions = signal(new Set<string>());
    actionsByCommunity.set(communityId, actions);
    void load(communityId);
  }
  return actions.value;
}

async function load(communityId: string) {
  const answer = communityId === instanceWide ? read("role.mineOfInstance", {}) : read("role.mine", { communityId });
  const { roles } = await answer.catch(() => ({ roles: [] })); // the user has left the community
  const actions = actionsByCommunity.get(communityId);
  if (actions) actions.value = new Set(roles.flatMap((role) => role.actions));
}

const reload = ({ communityId }: { communityId: string }) => {
  if (actionsByCommunity.has(communityId)) void load(communityId);
};
// Every new member is assigned a role. Events about others are ignored, because each would cost a request.
const reloadIfOwn = (event: { communityId: string; userId: string }) => {
  if (event.userId === me.peek()?.id) reload(event);
};
on("roleAssigned", reloadIfOwn);
on("roleUnassigned", reloadIfOwn);
on("userKicked", reloadIfOwn);
on("userBanned", reloadIfOwn);
on("memberAddedToCommunity", reloadIfOwn);
on("roleUpdated", reload);
on("roleDeleted", reload);
// No event reports that the user's rights on the whole instance have changed.
addEventListener("focus", () => {
  if (connectionState.peek() === "online" && actionsByCommunity.has(instanceWide)) void load(instanceWide);
});
onResync(() => {
  for (const communityId of actionsByCommunity.keys()) void load(communityId);
});
