import { signal } from "@preact/signals";
import { on, read } from "../wire/connection";
import type { NewNotification } from "../wire/types";
import type { Conversation } from "./conversation";
import { loadable } from "./loader";
import { route } from "./route";

/** How many notifications the user has not read. */
export const unreadNotifications = signal(0);

/** The number comes from the server, because reading a message on any device also reads its notifications. */
const counted = loadable({ subject: "notifications", load: () => read("notification.count", {}) });
counted.follow(({ count }) => {
  unreadNotifications.value = count;
});

let timer = 0;

/** Fetches the number again after a delay, once for all calls until then. */
export function recountNotifications(delay = 200) {
  clearTimeout(timer);
  timer = setTimeout(() => counted.invalidate(), delay);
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
