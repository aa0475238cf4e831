import { signal } from "@preact/signals";
import { command, on, onResync, read } from "../wire/connection";
import type { NotificationSettings, UpdateNotificationSettings } from "../wire/types";

/** The user's notification settings; undefined until they are loaded. */
export const preference = signal<NotificationSettings | undefined>(undefined);

let loading: Promise<NotificationSettings> | undefined;

/** Returns the notification settings, and loads them if necessary. */
export function loadPreference(): Promise<NotificationSettings> {
  loading ??= read("notification.settings", {}).then(
    (settings) => {
      preference.value = settings;
      return settings;
    },
    (reason) => {
      loading = undefined;
      throw reason;
    },
  );
  return loading;
}

// The user may have changed the settings on another device.
on("notificationSettingsUpdated", (settings) => {
  preference.value = settings;
});
onResync(() => {
  loading = undefined;
  if (preference.peek()) loadPreference().catch(() => undefined);
});

/** Changes settings at once, and undoes the change if the server refuses it. */
export async function changePreference(change: UpdateNotificationSettings) {
  const before = preference.peek();
  if (before) preference.value = { ...before, ...(change as Partial<NotificationSettings>) };
  try {
    // For the quiet hours, the server needs to know the user's time zone.
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    preference.value = await command("notification.updateSettings", { ...change, timeZone });
  } catch (reason) {
    preference.value = before;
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
