import { signal } from "@preact/signals";
import { on, onResync, read } from "../wire/connection";
import type { NewNotification } from "../wire/types";
import type { Conversation } from "./conversation";
import { me } from "./me";
import { route } from "./route";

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

/** Whether the user sees the cause of a notification on the screen, and therefore reads it now. */
export const isBeingRead = (notice: NewNotification) =>
  isLookedAt({ id: notice.channelId ?? notice.directMessageGroupId ?? "" });

on("newNotification", (notice) => {
  if (notice.read) return;
  if (isBeingRead(notice)) return recountNotifications(1500);
  unreadNotifications.value++;
});
on("notificationRead", () => recountNotifications());
on("readReceiptUpdated", (receipt) => {
  if (!("userId" in receipt) || receipt.userId === me.peek()?.id) recountNotifications();
});
onResync(() => recountNotifications(0));
