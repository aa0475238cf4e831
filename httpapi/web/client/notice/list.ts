import { batch, signal } from "@preact/signals";
import type { Failure } from "../sdk/failure";
import type { NewNotification, ShownNotification } from "../sdk/types";
import { me } from "../state/me";
import { removeUnread } from "../state/notification";
import { unreadReminders } from "../state/saved";
import { unreadStaffMessages } from "../state/staff-message";
import { throttled } from "../state/throttle";
import { keepUsers } from "../state/user";
import { command, on, onResync, read } from "../wire/connection";

/** The loaded notifications, the newest first; undefined before the first page is loaded. */
export const notifications = signal<readonly ShownNotification[] | undefined>(undefined);
/** Whether there are no more notifications to load. */
export const complete = signal(false);
export const failure = signal<Failure | undefined>(undefined);

const pageSize = 50;
/** The inbox goes back this far. For older messages, the search is faster. */
const maxLoaded = 1000;
/** While a page loads: the notifications that arrive in the meantime, which the page may lack. */
let arrivals: NewNotification[] | undefined;

/** Loads the newest notifications. */
export const loadNewest = () => fetchFrom(0);

let isShown = false;

/** Loads the newest notifications, and keeps them up to date until the returned function is called. */
export function followInbox(): () => void {
  isShown = true;
  void loadNewest();
  return () => {
    isShown = false;
  };
}

/** Loads the next page. */
export async function loadMore() {
  const loaded = notifications.peek()?.length ?? 0;
  if (!complete.peek() && !failure.peek()) await fetchFrom(loaded);
}

async function fetchFrom(offset: number) {
  if (arrivals) return;
  arrivals = [];
  try {
    const { notifications: page } = await read("notification.list", { limit: pageSize, offset });
    keepUsers(page.map(({ author }) => author));
    const before = offset ? (notifications.peek() ?? []) : [];
    const known = new Set(before.map(({ id }) => id));
    batch(() => {
      notifications.value = [...before, ...page.filter(({ id }) => !known.has(id))];
      arrivals?.forEach(addNotification);
      complete.value = page.length < pageSize || offset + pageSize >= maxLoaded;
      failure.value = undefined;
    });
  } catch (reason) {
    failure.value = reason as Failure;
  } finally {
    arrivals = undefined;
  }
}

const markAsRead = (isAffected: (id: string) => boolean) => {
  notifications.value = notifications
    .peek()
    ?.map((notice) => (isAffected(notice.id) ? { ...notice, read: true } : notice));
};

export async function markNoticeRead(id: string) {
  markAsRead((other) => other === id);
  await command("notification.read", { id });
  removeUnread((item) => item.id === id);
}

export async function markAllRead() {
  await command("notification.readAll", {});
  markAsRead(() => true);
  if (unreadReminders.peek()?.length) await command("reminder.readAll", {});
  if (unreadStaffMessages.peek()?.length) await command("staffMessage.readAll", {});
}

/** Removes a notification from the inbox, on all devices. */
export async function dismiss(id: string) {
  await command("notification.dismiss", { id });
  remove((notice) => notice.id === id);
}

function addNotification({ notificationId, communityId, parentMessageId, ...rest }: NewNotification) {
  const before = notifications.peek();
  if (!before || before.some(({ id }) => id === notificationId)) return;
  keepUsers([rest.author]);
  const notice = { ...rest, id: notificationId, communityId, parentMessageId, dismissed: false };
  notifications.value = [notice as unknown as ShownNotification, ...before];
}

function remove(isGone: (notice: ShownNotification) => boolean) {
  const before = notifications.peek();
  if (before?.some(isGone)) notifications.value = before.filter((notice) => !isGone(notice));
}

/** Removes those of the newest notifications that the server has deleted, and keeps the older pages. */
async function removeDeleted() {
  const shown = notifications.peek()?.slice(0, pageSize) ?? [];
  const answer = await read("notification.list", { limit: 2 * pageSize, offset: 0 }).catch(() => undefined);
  if (!answer) return; // the rows stay as read ones until the inbox opens again
  const ids = new Set(answer.notifications.map(({ id }) => id));
  const deleted = new Set(shown.flatMap(({ id }) => (ids.has(id) ? [] : id)));
  remove(({ id }) => deleted.has(id));
}
const removeDeletedSoon = throttled(() => void removeDeleted(), 250, 2000);

on("newNotification", (notice) => {
  if (notice.transient) return;
  arrivals?.push(notice);
  addNotification(notice);
});
// The event doesn't say whether the notification was read or deleted.
on("notificationRead", ({ notificationId }) => {
  if (isShown && notifications.peek()?.some(({ id, read }) => id === notificationId && !read)) removeDeletedSoon();
  markAsRead((id) => id === notificationId);
  arrivals = arrivals?.filter((notice) => notice.notificationId !== notificationId);
});

// For notifications that were read already, the server sends no event when it deletes them.
const isMe = (userId: string) => userId === me.peek()?.id;
const removeCommunity = (id: string) => remove(({ communityId }) => communityId === id);
on("userDeleted", ({ userId }) => remove(({ authorId }) => authorId === userId));
on("deleteMessage", ({ messageId: id }) =>
  remove((notice) => notice.messageId === id || notice.parentMessageId === id),
);
on("updateMessage", ({ message }) => {
  const before = notifications.peek();
  const isAbout = (notice: ShownNotification) => notice.message?.id === message.id;
  if (before?.some(isAbout)) notifications.value = before.map((one) => (isAbout(one) ? { ...one, message } : one));
});
on("channelDeleted", ({ channelId: id }) => remove(({ channelId }) => channelId === id));
on("communityDeleted", ({ communityId }) => removeCommunity(communityId));
on("userKicked", ({ communityId, userId }) => isMe(userId) && removeCommunity(communityId));
on("userBanned", ({ communityId, userId }) => isMe(userId) && removeCommunity(communityId));
on("dmGroupUpdated", ({ directMessageGroupId: id, userIds }) => {
  if (!userIds.some(isMe)) remove(({ directMessageGroupId }) => directMessageGroupId === id);
});
on("unreadUpdated", () => void (isShown && loadNewest())); // mentions that are unread again have new IDs
onResync(() => void ((notifications.peek() || failure.peek()) && loadNewest()));
