import type { Action, Channel } from "../sdk/types";
import { connectionState, read } from "../wire/connection";
import { isViewedAsRole, permissionsIn } from "./community-permission";
import { fromScreen, loadWithScreen } from "./initial-data";
import { loadable } from "./loader";
import { me } from "./me";
import { isRefusal } from "./resource";

// The one place that says what the user may do. It only decides what the page offers: the server checks again.
// Every answer is "no" until the permissions are loaded.

/** What the user's roles of the server grant. */
const onServer = loadable<readonly Action[]>({
  subject: "permissions",
  load: async () =>
    (
      await fromScreen(
        (screen) => screen.instanceRoles,
        () => read("role.mineOfInstance", {}),
      )
    ).roles.flatMap((role) => role.actions),
});
loadWithScreen(onServer);

/** Enough of a channel to ask about it, even before the channels of its community are loaded. */
export type ChannelRef = Pick<Channel, "id" | "communityId">;

/** The server's answer about a channel, if it is loaded. */
export const permissionsOf = ({ id, communityId }: ChannelRef) => permissionsIn(communityId).value?.channels.get(id);

/**
 * Whether the user may do something in a channel or with it. Every question that concerns a channel comes here. For the
 * moment until a new channel's permissions are loaded, those of the community apply.
 */
export function may(permission: Action, channel: ChannelRef): boolean {
  const known = permissionsOf(channel);
  if (!known) return mayInCommunity(permission, channel.communityId);
  return known.actions.includes(permission);
}

const actsAsOwner = (communityId: string) => isServerOwner(me.value) && !isViewedAsRole(communityId);

/** Whether the user may do something that concerns a whole community. Roles of the server grant nothing there. */
export const mayInCommunity = (permission: Action, communityId: string): boolean =>
  actsAsOwner(communityId) || (permissionsIn(communityId).value?.actions.includes(permission) ?? false);

/** Whether the user may do something that concerns the whole server. */
export const mayOnServer = (permission: Action): boolean =>
  isServerOwner(me.value) || (onServer.value?.includes(permission) ?? false);

/** Whether a "no" is final, rather than due to permissions that aren't loaded. Without an id it is about the server. */
export function permissionsKnown(communityId?: string): boolean {
  if (actsAsOwner(communityId ?? "")) return true;
  const { value, failure } = communityId ? permissionsIn(communityId) : onServer;
  return !!me.value && (!!value || (!!failure && isRefusal(failure)));
}

/** Whether the user is known to lack a permission. Use it for what most users have, and the page shows at once. */
export const lacks = (permission: Action, channel: ChannelRef) =>
  permissionsKnown(channel.communityId) && !may(permission, channel);

/** Whether the page shows a channel of the user's list. "View as role" leaves out those that the role can't see. */
export const isShown = (channel: ChannelRef) => !isViewedAsRole(channel.communityId) || !!permissionsOf(channel);

/** Whether not every member sees a channel. */
export const isRestricted = (channel: Channel) => channel.isPrivate || !!permissionsOf(channel)?.restricted;

/** Whether a channel is published on the web, and no restriction keeps its pages offline. */
export const isPublished = (channel: Channel | undefined) =>
  !!channel?.publication && !channel.isPrivate && (!isRestricted(channel) || !!permissionsOf(channel)?.openToRoles);

/** Owners of the server have every permission everywhere. */
export const isServerOwner = (user: { role?: string } | undefined) => user?.role === "OWNER";

/** Whether the user may create invites into a community, by a role there or by a role of the server. */
export const mayInvite = (communityId: string) =>
  mayInCommunity("CREATE_INVITE", communityId) ||
  (mayOnServer("CREATE_INSTANCE_INVITE") && !isViewedAsRole(communityId));

/** Whether the user may assign or edit a role or a part of it. No one can grant a permission that they lack. */
export const mayGrant = ({ actions }: { actions: readonly Action[] }, communityId: string) =>
  actions.every((permission) => mayInCommunity(permission, communityId));

/** Whether the user may time out, kick or ban a member. No one can do that to themselves or to an owner. */
export const maySanction = (permission: Action, member: { id: string; role?: string }, communityId: string) =>
  member.id !== me.value?.id && !isServerOwner(member) && mayInCommunity(permission, communityId);

// No event reports that the user's rights on the whole instance have changed.
addEventListener("focus", () => {
  if (connectionState.peek() === "online") onServer.invalidate();
});
