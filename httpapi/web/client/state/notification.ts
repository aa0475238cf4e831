import { signal } from "@preact/signals";
import { on, onResync, read } from "../wire/socket";
import type { NewNotification } from "../wire/types";
import type { Conversation } from "./conversation";
import { me, phase } from "./me";
import { go, route } from "./route";
import { desktopNotifications, serviceWorker } from "./secure";

/** How many notifications the user has not read. */
export const unreadNotifications = signal(0);

/** Gets the number from the server, because reading a message on any device also reads its notifications. */
async function fetchCount() {
  unreadNotifications.value = (await read("notification.count", {})).count;
}

let timer = 0;

/** Fetches the number again after a delay, once for all calls until then. */
export function recountNotifications(delay = 200) {
  clearTimeout(timer);
  timer = setTimeout(() => void fetchCount().catch(() => undefined), delay); // the next call tries again
}

/** Whether the user is looking at a conversation in this window. */
export function isLookedAt({ id }: Pick<Conversation, "id">): boolean {
  const currentRoute = route.peek();
  const open =
    currentRoute.at === "community"
      ? currentRoute.channelId
      : currentRoute.at === "group"
        ? currentRoute.groupId
        : undefined;
  return open === id && document.hasFocus();
}

const conversationIdOf = (notice: NewNotification) => notice.channelId ?? notice.directMessageGroupId ?? "";

on("newNotification", (notice) => {
  if (notice.read) return;
  if (isLookedAt({ id: conversationIdOf(notice) })) return recountNotifications(1500); // the user reads it now
  unreadNotifications.value++;
  // This code is loaded only when there is a notification.
  void import("../notice/alert").then(({ alertUser: alertOf }) => alertOf(notice));
});
on("notificationRead", () => recountNotifications());
on("readReceiptUpdated", (receipt) => {
  if (!("userId" in receipt) || receipt.userId === me.peek()?.id) recountNotifications();
});
onResync(() => {
  recountNotifications(0);
  // If this fails, the settings show whether push notifications are still on, and the next connection tries again.
  if (desktopNotifications?.permission === "granted")
    void import("../notice/device").then((module) => module.renewPush()).catch(() => undefined);
});

// While nobody is logged in, the browser must not show push notifications.
phase.subscribe((state) => {
  if (state === "out" && desktopNotifications?.permission === "granted")
    void import("../notice/device").then((module) => module.unregister());
});

// The service worker receives clicks on notifications. It informs the page which path to open.
serviceWorker?.addEventListener("message", ({ data }) => {
  const { open } = data as { open?: string };
  if (open) go(open);
});
