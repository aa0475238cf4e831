import type { NotificationSettings, UpdateNotificationSettings } from "../sdk/types";
import { hasInitialData, onInitialData } from "../state/initial-data";
import { loadable } from "../state/loader";
import { command, on, read } from "../wire/connection";

/** The user's notification settings. */
export const preference = loadable({
  subject: "settings",
  enabled: hasInitialData,
  load: () => read("notification.settings", {}),
});

onInitialData(({ notifications }) => preference.fill(notifications.settings));

// The user may have changed the settings on another device.
on("notificationSettingsUpdated", (settings) => preference.set(settings));

/** Changes settings at once, and undoes the change if the server refuses it. */
export async function changePreference(change: UpdateNotificationSettings) {
  const before = preference.peek();
  preference.change((settings) => ({ ...settings, ...(change as Partial<NotificationSettings>) }));
  try {
    // For the quiet hours, the server needs to know the user's time zone.
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    preference.set(await command("notification.updateSettings", { ...change, timeZone }));
  } catch (reason) {
    if (before) preference.set(before);
    throw reason;
  }
}

/** The quiet hours of users who have not chosen any. */
export const defaultQuietHours = { dndStartTime: "22:00", dndEndTime: "07:00" };

type QuietSettings = Pick<NotificationSettings, "doNotDisturb" | "dndStartTime" | "dndEndTime">;

/**
 * Whether notifications are silent at a time of the day, in the form "HH:mm". Without quiet hours, `doNotDisturb` holds
 * all day.
 */
export function isQuiet({ doNotDisturb, dndStartTime: from, dndEndTime: to }: QuietSettings, time: string): boolean {
  if (!doNotDisturb || !from || !to || from === to) return doNotDisturb;
  return from < to ? from <= time && time < to : time >= from || time < to;
}

/** Formats the time of a date as "08:05". */
export const timeOfDay = (date: Date) =>
  `${String(date.getHours()).padStart(2, "0")}:${String(date.getMinutes()).padStart(2, "0")}`;
