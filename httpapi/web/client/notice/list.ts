import { batch, signal } from "@preact/signals";
import { recountNotifications } from "../state/notification";
import { recountMentions } from "../state/unread";
import { keepUsers } from "../state/user";
import { command, on, onResync, read } from "../wire/connection";
import type { Failure } from "../wire/failure";
import type { NewNotification, ShownNotification } from "../wire/types";

/** The loaded notifications, the newest first; undefined before the first page is loaded. */
export const notifications = signal<readonly ShownNotification[] | undefined>(undefined);
/** Whether there are no more notifications to load. */
export const complete = signal(false);
export const failure = signal<Failure | undefined>(undefined);

const pageSize = 50;
/** The inbox goes back this far. For older messages, the search is faster. */
const maxLoaded = 1000;
let busy = false;

/** Loads the newest notifications. */
export const loadNewest = () => fetchFrom(0);

/** Loads the next page. */
export async function loadMore() {
  const loaded = notifications.peek()?.length ?? 0;
  if (!complete.peek() && !failure.peek()) await fetchFrom(loaded);
}

async function fetchFrom(offset: number) {
  if (busy) return;
  busy = true;
  try {
    const { notifications: page } = await read("notification.list", { limit: pageSize, offset });
    keepUsers(page.map(({ author }) => author));
    const before = offset ? (notifications.peek() ?? []) : [];
    const known = new Set(before.map(({ id }) => id));
    batch(() => {
      notifications.value = [...before, ...page.filter(({ id }) => !known.has(id))];
      complete.value = page.length < pageSize || offset + pageSize >= maxLoaded;
      failure.value = undefined;
    });
  } catch (reason) {
    failure.value = reason as Failure;
  } finally {
    busy = false;
  }
}

const markAsRead = (isAffected: (id: string) => boolean) => {
  notifications.value = notifications
    .peek()
    ?.map((notice) => (isAffected(notice.id) ? { ...notice, read: true } : notice));
};

/** Updates the numbers in the sidebar. They depend on which notifications are unread. */
function recount() {
  recountNotifications();
  void recountMentions();
}

export async function markNoticeRead(id: string) {
  markAsRead((other) => other === id);
  await command("notification.read", { id });
  recount();
}

export async function markAllRead() {
  await command("notification.readAll", {});
  markAsRead(() => true);
  recount();
}

/** Removes a notification from the inbox, on all devices. */
export async function dismiss(id: string) {
  await command("notification.dismiss", { id });
  notifications.value = notifications.peek()?.filter((notice) => notice.id !== id);
  recount();
}

function addNotification({ notificationId, communityId, ...rest }: NewNotification) {
  const before = notifications.peek();
  if (!before || before.some(({ id }) => id === notificationId)) return;
  keepUsers([rest.author]);
  const notice = { ...rest, id: notificationId, communityId, parentMessageId: null, dismissed: false };
  notifications.value = [notice as unknown as ShownNotification, ...before];
}

/** The server deletes the notifications that a deleted account has caused. */
function removeCausedBy({ userId }: { userId: string }) {
  const before = notifications.peek();
  notifications.value = before?.filter(({ authorId }) => authorId !== userId);
  if (before?.some(({ authorId, read }) => authorId === userId && !read)) recount();
}

on("newNotification", addNotification);
on("userDeleted", removeCausedBy);
on("notificationRead", ({ notificationId }) => markAsRead((id) => id === notificationId));
onResync(() => void ((notifications.peek() || failure.peek()) && loadNewest()));
