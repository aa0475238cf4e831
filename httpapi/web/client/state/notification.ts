import { computed } from "@preact/signals";
import { maxNotifications } from "../sdk/limits";
import type { NewNotification, UnreadNotification } from "../sdk/types";
import { on, read } from "../wire/connection";
import { type Conversation, conversationOf } from "./conversation";
import { hasInitialData, onInitialData } from "./initial-data";
import { loadable } from "./loader";
import { pageOf, readPages } from "./pages";
import { route } from "./route";

// The client keeps the unread notifications instead of their numbers. So an event can't count twice, and all badges agree.

export type UnreadItem = Pick<UnreadNotification, "id" | "type"> &
  Partial<Pick<NewNotification, "channelId" | "directMessageGroupId" | "messageId">> & {
    parentMessageId?: string | null;
  };

const limit = 100;

const distinct = (items: readonly UnreadItem[]) => [...new Map(items.map((item) => [item.id, item])).values()];

/** Makes room as the server does: the oldest plain message goes before any mention or reply. */
function withinLimit(items: UnreadItem[]) {
  if (items.length <= maxNotifications) return items;
  const oldest = items.map(({ type }) => type).lastIndexOf("CHANNEL_MESSAGE");
  return items.filter((_, i) => i !== oldest).slice(0, maxNotifications);
}

async function loadPage(from = "0") {
  const offset = Number(from);
  const { notifications } = await read("notification.list", { unreadOnly: "true", limit, offset });
  return pageOf(notifications, limit, () => String(offset + limit));
}

/** The notifications that the user has not read, the newest first. */
export const unreadItems = loadable<readonly UnreadItem[]>({
  subject: "notifications",
  enabled: hasInitialData,
  async load() {
    const { rows } = await readPages(loadPage, maxNotifications);
    return distinct(rows); // a new notification shifts the pages
  },
});
unreadItems.follow();

onInitialData(({ notifications }) => unreadItems.fill(notifications.unreadItems));

/** Whether a notification is addressed to the user. Only those count in red. */
export const isForUser = ({ type }: Pick<UnreadItem, "type">) => type !== "CHANNEL_MESSAGE";

/** How many of those the user has not read. */
export const unreadNotifications = computed(() => unreadItems.value?.filter(isForUser).length ?? 0);

const mentionTypes = new Set(["USER_MENTION", "SPECIAL_MENTION", "DIRECT_MESSAGE"]);

/** The numbers of unread mentions by conversation. A direct message counts as a mention. */
export const mentionCounts = computed(() => {
  const counts = new Map<string, number>();
  for (const item of unreadItems.value ?? []) {
    const { id } = conversationOf(item);
    if (mentionTypes.has(item.type)) counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  return counts;
});

/** Removes notifications that the server has marked as read, or is about to. */
export function removeUnread(isRead: (item: UnreadItem) => boolean) {
  const ids = new Set(unreadItems.peek()?.flatMap((item) => (isRead(item) ? item.id : [])));
  if (ids.size > 0) unreadItems.change((items) => items.filter(({ id }) => !ids.has(id)));
}

/** The unread notifications of a conversation and its threads. */
export const unreadItemsIn = (conversationId: string) =>
  unreadItems.value?.filter((item) => conversationOf(item).id === conversationId) ?? [];

const aboutReplies = computed(() => unreadItems.value?.filter((item) => item.parentMessageId) ?? []);

/** How many replies in a thread have notified the user, who hasn't seen them yet. */
export const unseenRepliesTo = (parentId: string) =>
  aboutReplies.value.filter((item) => item.parentMessageId === parentId).length;

/** The first message of the thread with the latest mention in a conversation that the user hasn't seen. */
export const threadWithUnseenMention = (conversationId: string) =>
  aboutReplies.value.find((item) => conversationOf(item).id === conversationId && mentionTypes.has(item.type))
    ?.parentMessageId;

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
  if (notice.transient) return;
  const { notificationId: id, type, channelId, directMessageGroupId, messageId, parentMessageId } = notice;
  const added = { id, type, channelId, directMessageGroupId, messageId, parentMessageId };
  unreadItems.change((items) => withinLimit([added, ...items.filter((item) => item.id !== id)]));
});
on("notificationRead", ({ notificationId }) =>
  unreadItems.change((items) => items.filter(({ id }) => id !== notificationId)),
);
on("unreadUpdated", () => unreadItems.invalidate()); // the marked mentions are unread again
