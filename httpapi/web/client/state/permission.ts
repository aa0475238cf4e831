import { connectionState, on, read } from "../wire/connection";
import type { Action, Channel } from "../wire/types";
import { resource } from "./loader";
import { me } from "./me";
import { isRefusal } from "./resource";

// The one calculator of what the user may do. It only decides what the page offers: the server checks again.
// Every answer is "no" until the permissions are loaded.

const wholeServer = "";

/** What the user's roles grant, by community and for `wholeServer`. */
const granted = resource<ReadonlySet<Action>>({
  subject: "permissions",
  async load(communityId) {
    const { roles } = await (communityId === wholeServer
      ? read("role.mineOfInstance", {})
      : read("role.mine", { communityId }));
    return new Set(roles.flatMap((role) => role.actions));
  },
});

/** Enough of a channel to ask about it, even before the channels of its community are loaded. */
export type ChannelRef = Pick<Channel, "id" | "communityId">;

/** Whether the user may do something in a channel or with it. Every question that concerns a channel comes here. */
export const may = (permission: Action, channel: ChannelRef) => mayInCommunity(permission, channel.communityId);

/** Whether the user may do something that concerns a whole community. Roles of the server grant nothing there. */
export const mayInCommunity = (permission: Action, communityId: string): boolean =>
  isServerOwner(me.value) || (granted.at(communityId).value?.has(permission) ?? false);

/** Whether the user may do something that concerns the whole server. */
export const mayOnServer = (permission: Action) => mayInCommunity(permission, wholeServer);

/** Whether a "no" is final, rather than due to permissions that aren't loaded. */
export function permissionsKnown(communityId = wholeServer): boolean {
  if (isServerOwner(me.value)) return true;
  const { value, failure } = granted.at(communityId);
  return !!me.value && (!!value || (!!failure && isRefusal(failure)));
}

/** Owners of the server have every permission everywhere. */
export const isServerOwner = (user: { role?: string } | undefined) => user?.role === "OWNER";

/** Whether the user may create invites into a community, by a role there or by a role of the server. */
export const mayInvite = (communityId: string) =>
  mayInCommunity("CREATE_INVITE", communityId) || mayOnServer("CREATE_INSTANCE_INVITE");

/** Whether the user may assign or edit a role or a part of it. No one can grant a permission that they lack. */
export const mayGrant = ({ actions }: { actions: readonly Action[] }, communityId: string) =>
  actions.every((permission) => mayInCommunity(permission, communityId));

/** Whether the user may time out, kick or ban a member. No one can do that to themselves or to an owner. */
export const maySanction = (permission: Action, member: { id: string; role?: string }, communityId: string) =>
  member.id !== me.value?.id && !isServerOwner(member) && mayInCommunity(permission, communityId);

const reload = ({ communityId }: { communityId: string }) => granted.find(communityId)?.invalidate();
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
  if (connectionState.peek() === "online") reload({ communityId: wholeServer });
});
