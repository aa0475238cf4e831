import { maxNotifiedByDefault } from "../sdk/limits";
import type { NotificationSettings, SetChannelOverride } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { communityOf } from "./community";
import { permissionsIn } from "./community-permission";
import { hasInitialData, onInitialData } from "./initial-data";
import { resource } from "./loader";

/** Which messages of a channel the user is notified of. */
export type Level = SetChannelOverride["level"];

export const allLevels: Level[] = ["all", "mentions", "none"];

/** The levels of single channels; null: the channel has the level of its community. */
const levels = resource<Level | null>({
  subject: "settings",
  enabled: hasInitialData,
  load: async (channelId) => ((await read("notification.override", { channelId }))?.level as Level | undefined) ?? null,
});

/** The level of a channel; null: the default level, undefined: not loaded yet. */
export const levelOf = (channelId: string) => levels.at(channelId).value;

/** The level that the user has chosen for all communities, if any. */
export const chosenLevel = (settings?: NotificationSettings) =>
  settings?.defaultChannelLevel !== "mentions" || settings.overridesCommunities
    ? (settings?.defaultChannelLevel as Level | undefined)
    : undefined;

/** The level in a community of a user who has chosen none there. */
export function defaultLevelIn(communityId: string, settings?: NotificationSettings): Level {
  const isSmall = () => (permissionsIn(communityId).value?.memberCount ?? 0) <= maxNotifiedByDefault;
  return (
    chosenLevel(settings) ??
    (communityOf(communityId)?.defaultNotificationLevel === "all" && isSmall() ? "all" : "mentions")
  );
}

/** Whether a channel never notifies the user; false until that is known. It sends no request: lists ask it per row. */
export const neverNotifies = (channelId: string) => levels.all().get(channelId)?.peek() === "none";

onInitialData(({ communities }) => {
  for (const { channels } of communities) for (const { id, level } of channels ?? []) levels.at(id).fill(level);
});

// The user may have changed the level on another device.
on("notificationLevelUpdated", ({ channelId, level }) => levels.at(channelId).set(level));

/** Sets the level of a channel; null: the default level. */
export async function setLevel(channelId: string, level: Level | null) {
  if (level) await command("notification.setOverride", { channelId, level });
  else await command("notification.deleteOverride", { channelId });
  levels.at(channelId).set(level);
}
