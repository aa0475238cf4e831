import { signal } from "@preact/signals";
import type { ChannelPermissions, CommunityPermissions, RoleSummary } from "../sdk/types";
import { connectedUserId, on, read } from "../wire/connection";
import { fromScreen, loadWithScreen } from "./initial-data";
import { resource } from "./loader";
import { rememberSize } from "./locality";
import { me } from "./me";
import { route } from "./route";

// The server computes what the user may do in a community and in each of its channels. Only the answers that the page
// shows are kept up to date; the others load again when they are read.

export interface Permissions
  extends Pick<CommunityPermissions, "actions" | "onlineCount" | "memberCount" | "hold" | "lockdown"> {
  channels: ReadonlyMap<string, ChannelPermissions>;
}

const byChannel = (answer: CommunityPermissions): Permissions => ({
  ...answer,
  channels: new Map(answer.channels.map((channel) => [channel.channelId, channel])),
});

const holdTimers = new Map<string, number>();

/** No event reports that a hold has expired. The limits of the delay allow for a wrong clock. */
function reloadAfterHold(answer: CommunityPermissions) {
  const { communityId, hold } = answer;
  clearTimeout(holdTimers.get(communityId));
  if (hold) {
    const delay = Math.min(300_000, Math.max(2000, Date.parse(hold.until) - Date.now() + 500));
    holdTimers.set(communityId, setTimeout(reloadPermissions, delay, communityId));
  }
}

const own = resource<Permissions>({
  subject: "permissions",
  storeAs: "permissions",
  async load(communityId) {
    const answer = await fromScreen(
      (screen) => screen.permissions,
      () => read("permission.mine", { communityId }),
    );
    reloadAfterHold(answer);
    rememberSize(answer);
    return byChannel(answer);
  },
});
loadWithScreen(own);

/** By "<community> <role>". */
const ofRoles = resource<Permissions>({
  subject: "permissions",
  maxAge: 0,
  async load(key) {
    const [communityId = "", roleId = ""] = key.split(" ");
    return byChannel(await read("permission.ofRole", { communityId, roleId }));
  },
});

/** The role as which the page shows a community ("View as role"). */
export const viewedRole = signal<{ communityId: string; role: RoleSummary } | undefined>(undefined);

export const isViewedAsRole = (communityId: string) => viewedRole.value?.communityId === communityId;

/** What the page offers in a community: the user's own permissions, or those of the viewed role. */
export const permissionsIn = (communityId: string) =>
  isViewedAsRole(communityId) ? ofRoles.at(`${communityId} ${viewedRole.value?.role.id}`) : own.at(communityId);

/** Why the user can only read as a new member of a community, if that is so. */
export const holdIn = (communityId: string) => permissionsIn(communityId).value?.hold;

/** The channels whose permissions are about to load again, by community; `wholeCommunity` stands for all. */
const outdated = new Map<string, { ids: Set<string>; timer: number }>();
const wholeCommunity = "";
/** With more outdated channels than this, one request loads all. */
const maxSingleLoads = 3;

/**
 * A random delay in ms for a request that all members who are online make after the same event, about some channels.
 * Together they then make at most 2,000 requests a second, and fewer large ones. The server enforces a change at once.
 */
export function crowdDelay(communityId: string, channels = 1): number {
  const online = own.find(communityId)?.peek()?.onlineCount ?? 10_000;
  return 100 + Math.random() * Math.min(60_000, online * (0.5 + channels / 100));
}

/** Loads the permissions in a community again, now. Use it after changes that concern only this user. */
export function reloadPermissions(communityId: string) {
  takeOutdated(communityId);
  own.find(communityId)?.invalidate();
}

function takeOutdated(communityId: string): string[] {
  const { ids = [], timer } = outdated.get(communityId) ?? {};
  clearTimeout(timer);
  outdated.delete(communityId);
  return [...ids];
}

const needsAll = (ids: string[]) => ids.includes(wholeCommunity) || ids.length > maxSingleLoads;

function reloadSoon({ communityId, channelId = wholeCommunity }: { communityId: string; channelId?: string }) {
  if (viewedRole.peek()?.communityId === communityId) permissionsIn(communityId).invalidate();
  const permissions = own.find(communityId);
  if (!permissions?.isWatched) return permissions?.invalidate();
  const waiting = outdated.get(communityId);
  const before = [...(waiting?.ids ?? [])];
  const ids = new Set([...before, channelId]);
  let timer = waiting?.timer;
  if (!timer || needsAll(before) !== needsAll([...ids])) {
    clearTimeout(timer);
    const delay = crowdDelay(communityId, needsAll([...ids]) ? permissions.peek()?.channels.size : 1);
    timer = setTimeout(loadOutdated, delay, communityId);
  }
  outdated.set(communityId, { ids, timer });
}

function loadOutdated(communityId: string) {
  const ids = takeOutdated(communityId);
  const permissions = own.at(communityId);
  if (needsAll(ids) || !permissions.isCurrent) return permissions.invalidate();
  for (const id of ids)
    read("permission.mineInChannel", { id }).then(
      (channel) => permissions.change((all) => ({ ...all, channels: new Map(all.channels).set(id, channel) })),
      () => reloadSoon({ communityId }),
    );
}

on("channelPermissionsUpdated", reloadSoon);
on("channelCreated", ({ communityId, channel }) => reloadSoon({ communityId, channelId: channel.id }));
// A private channel that becomes public has no other event.
on("channelUpdated", ({ communityId, channel: { id } }) => {
  if (!own.find(communityId)?.peek()?.channels.get(id)?.view) reloadSoon({ communityId, channelId: id });
});
on("channelDeleted", ({ communityId, channelId }) => {
  outdated.get(communityId)?.ids.delete(channelId);
  own.find(communityId)?.change((all) => {
    const channels = new Map(all.channels);
    channels.delete(channelId);
    return { ...all, channels };
  });
});
on("lockdownChanged", (lockdown) => own.find(lockdown.communityId)?.change((all) => ({ ...all, lockdown })));
on("holdChanged", reloadSoon);
on("roleUpdated", reloadSoon);
on("roleDeleted", (event) => {
  if (viewedRole.peek()?.role.id === event.roleId) viewedRole.value = undefined;
  reloadSoon(event);
});

// Every new member is assigned a role. Events about others are ignored, because each would cost a request.
const reloadIfOwn = ({ communityId, userId }: { communityId: string; userId: string | null }) => {
  if (userId === (me.peek()?.id ?? connectedUserId.peek())) reloadPermissions(communityId);
};
on("roleAssigned", reloadIfOwn);
on("roleUnassigned", reloadIfOwn);
on("userKicked", reloadIfOwn);
on("userBanned", reloadIfOwn);
on("userTimedOut", reloadIfOwn);
on("timeoutRemoved", reloadIfOwn);
on("memberAddedToCommunity", reloadIfOwn);
on("memberApproved", (event) => (event.userId ? reloadIfOwn(event) : reloadSoon(event)));

route.subscribe((place) => {
  const communityId = place.at === "community" ? place.communityId : undefined;
  if (viewedRole.peek()?.communityId !== communityId) viewedRole.value = undefined;
  // A user who opens a channel doesn't wait for the crowd.
  if (place.at === "community" && outdated.get(place.communityId)?.ids.has(place.channelId ?? "-"))
    loadOutdated(place.communityId);
});
