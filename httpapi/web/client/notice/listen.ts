import { effect } from "@preact/signals";
import { isLogoutPending, phase } from "../state/me";
import { isBeingRead, unreadItems } from "../state/notification";
import { go, route } from "../state/route";
import { readReminderAt, unreadReminders } from "../state/saved";
import { onUnreadStaffMessage } from "../state/staff-message";
import { endInView, isAttentive } from "../state/unread";
import { on, onResync } from "../wire/connection";
import { desktopNotifications, serviceWorker } from "../wire/secure";
import { listenForCalls } from "./call";
import { renewPush, unregister } from "./device";
import { closeRead, notifyUser } from "./notify";
import { notifyOfReminder } from "./notify-reminder";
import { notifyOfStaffMessage } from "./notify-staff";
import { notifyReviewer } from "./report";

/** Notifies the user of new notifications, and keeps push notifications working. */
export function listenForNotifications() {
  on("newNotification", (notice) => {
    if (!notice.read && !isBeingRead(notice)) void notifyUser(notice);
  });
  unreadItems.follow(() => void closeRead());
  on("readReceiptUpdated", ({ channelId }) => void (channelId && closeRead(channelId)));
  effect(() => void (isAttentive.value && closeRead(endInView.value)));
  on("reminderFired", (reminder) => void notifyOfReminder(reminder));
  unreadReminders.follow(() => void closeRead());
  route.subscribe((opened) => void readReminderAt(opened));
  listenForCalls();
  on("reportsChanged", (change) => void notifyReviewer(change));
  onUnreadStaffMessage((message) => void notifyOfStaffMessage(message));
  onResync(() => {
    // If this fails, the settings show whether push notifications are still on, and the next connection tries again.
    if (desktopNotifications?.permission === "granted") renewPush().catch(() => undefined);
  });
  // While nobody is logged in, the browser must not show push notifications, even if the server missed the logout.
  phase.subscribe((state) => {
    if ((state === "out" || isLogoutPending()) && desktopNotifications?.permission === "granted") void unregister();
  });
  // The service worker receives clicks on notifications. It informs the page which path to open.
  serviceWorker?.addEventListener("message", ({ data }) => {
    const { open } = data as { open?: string };
    if (open) go(open);
  });
}
