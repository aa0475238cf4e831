import { type Signal, signal } from "@preact/signals";
import { command, on, read } from "../wire/connection";
import type { SetChannelOverride } from "../wire/types";
import { onInitialData } from "./initial-data";

/** Which messages of a channel the user is notified of. */
export type Level = SetChannelOverride["level"];

/** The levels of single channels; null: the channel has the user's default level, undefined: not loaded yet. */
const levels = new Map<string, Signal<Level | null | undefined>>();

/** Returns the signal with the level of a channel. It is created at the first call. */
function levelSignal(channelId: string) {
  let level = levels.get(channelId);
  if (!level) {
    level = signal(undefined);
    levels.set(channelId, level);
  }
  return level;
}

/** Whether a channel never notifies the user; false until that is known. */
export const isMuted = (channelId: string) => levelSignal(channelId).value === "none";

onInitialData(({ communities }) => {
  for (const { channels } of communities) for (const { id, level } of channels ?? []) levelSignal(id).value = level;
});

// The user may have changed the level on another device.
on("notificationLevelUpdated", ({ channelId, level }) => {
  levelSignal(channelId).value = level;
});

/** The level of a channel; null: the default level, undefined: not loaded yet. */
export function levelOf(channelId: string): Level | null | undefined {
  const level = levelSignal(channelId);
  if (level.peek() === undefined && !requested.has(channelId)) void load(channelId);
  return level.value;
}

const requested = new Set<string>();

async function load(channelId: string) {
  requested.add(channelId);
  const override = await read("notification.override", { channelId }).catch(() => null); // the user has lost access
  levelSignal(channelId).value = (override?.level as Level | undefined) ?? null;
}

/** Sets the level of a channel; null: the default level. */
export async function setLevel(channelId: string, level: Level | null) {
  if (level) await command("notification.setOverride", { channelId, level });
  else await command("notification.deleteOverride", { channelId });
  levelSignal(channelId).value = level;
}
