import { command, on } from "../wire/connection";
import type { Mute } from "../wire/types";
import { partOfInitialData } from "./initial-data";
import { me } from "./me";

/** What can be muted for a time. Channels have a notification level instead. */
export interface MuteTarget {
  kind: "community" | "group";
  id: string;
}

const mutes = partOfInitialData<readonly Mute[]>("settings", (data) => data.mutes ?? []);

const idOf = ({ communityId, directMessageGroupId }: Mute) => communityId ?? directMessageGroupId;

/** The mute of a community or group, if it is muted. */
export const muteOf = (id: string): Mute | undefined => mutes.value?.find((other) => idOf(other) === id);

/** Without minutes, the mute lasts until the user ends it. */
export async function mute({ kind, id }: MuteTarget, minutes?: number) {
  await command(kind === "group" ? "dm.mute" : "community.mute", { id, durationSeconds: minutes && minutes * 60 });
}

export async function unmute({ kind, id }: MuteTarget) {
  await command(kind === "group" ? "dm.unmute" : "community.unmute", { id });
}

const remove = (id: string | null) => mutes.change((all) => all.filter((other) => idOf(other) !== id));

// The event arrives on all devices of the user, also on the one that mutes.
on("muteUpdated", ({ muted, ...changed }) => {
  remove(idOf(changed));
  if (muted) mutes.change((all) => [...all, changed]);
});

// A mute ends with the membership.
on("memberAddedToCommunity", ({ communityId }) => remove(communityId));
on("dmGroupUpdated", ({ directMessageGroupId, userIds }) => {
  if (!userIds.includes(me.peek()?.id ?? "")) remove(directMessageGroupId);
});

/** Timers stand still while a device sleeps, so the client looks for expired mutes at least this often, in ms. */
const longestWait = 60_000;
let expiryTimer = 0;

const endOf = ({ until }: Mute) => (until ? Date.parse(until) : Number.POSITIVE_INFINITY);
const removeExpired = () => mutes.change((all) => all.filter((other) => endOf(other) > Date.now()));

mutes.follow((all) => {
  clearTimeout(expiryTimer);
  const wait = Math.min(...all.map(endOf)) - Date.now();
  if (Number.isFinite(wait)) expiryTimer = setTimeout(removeExpired, Math.min(wait, longestWait));
});
