import { computed } from "@preact/signals";
import type { Mute } from "../sdk/types";
import { command, on } from "../wire/connection";
import { communityPreferences } from "./community-preference";
import { partOfInitialData } from "./initial-data";
import { neverNotifies } from "./level";
import { me } from "./me";

/** What can be muted. The kind "channel" includes categories. */
export type MuteTarget =
  { kind: "community" | "group"; id: string } | { kind: "channel"; id: string; communityId: string };

const mutes = partOfInitialData<readonly Mute[]>("settings", (data) => data.mutes ?? []);

const idOf = ({ communityId, directMessageGroupId }: Mute) => communityId ?? directMessageGroupId;

const channelMutes = computed(
  () => new Map(communityPreferences.value?.flatMap((own) => own.mutes.map((one) => [one.id, one] as const))),
);

/** The mute of a community, category, channel or group, if it is muted itself. */
export const muteOf = (id: string | null): Pick<Mute, "until"> | undefined =>
  channelMutes.value.get(id ?? "") ?? mutes.value?.find((other) => idOf(other) === id);

/** Whether a channel or its category is muted, or the channel's own level is "none". */
export const isMuted = ({ id, categoryId = null }: { id: string; categoryId?: string | null }) =>
  !!(muteOf(id) ?? muteOf(categoryId)) || neverNotifies(id);

/** Without minutes, the mute lasts until the user ends it. */
export async function mute(target: MuteTarget, minutes?: number) {
  const [id, durationSeconds] = [target.id, minutes && minutes * 60];
  if (target.kind === "channel")
    await command("preference.mute", { id: target.communityId, targetId: id, durationSeconds });
  else await command(target.kind === "group" ? "dm.mute" : "community.mute", { id, durationSeconds });
}

export async function unmute(target: MuteTarget) {
  if (target.kind === "channel") await command("preference.unmute", { id: target.communityId, targetId: target.id });
  else await command(target.kind === "group" ? "dm.unmute" : "community.unmute", { id: target.id });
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

const endOf = ({ until }: Pick<Mute, "until">) => (until ? Date.parse(until) : Number.POSITIVE_INFINITY);
const lasts = (one: Pick<Mute, "until">) => endOf(one) > Date.now();

function removeExpired() {
  mutes.change((all) => all.filter(lasts));
  communityPreferences.change((all) => all.map((own) => ({ ...own, mutes: own.mutes.filter(lasts) })));
}

function awaitExpiry() {
  clearTimeout(expiryTimer);
  const all = [...(mutes.peek() ?? []), ...channelMutes.peek().values()];
  const wait = Math.min(...all.map(endOf)) - Date.now();
  if (Number.isFinite(wait)) expiryTimer = setTimeout(removeExpired, Math.min(wait, longestWait));
}
mutes.follow(awaitExpiry);
communityPreferences.follow(awaitExpiry);
