import { describeMessage } from "../attachment/describe";
import type { NewNotification } from "../sdk/types";
import { newUuid } from "../sdk/uuid";
import { channelOf } from "../state/channel";
import { conversationOf } from "../state/conversation";
import { isGroupDM, nameOfGroup } from "../state/group";
import { unreadItems } from "../state/notification";
import { unreadReminders } from "../state/saved";
import { isSilenced } from "../state/silence";
import { peekUnread, unreadKnown } from "../state/unread";
import { nameOf } from "../state/user";
import { text } from "../text";
import { recall, remember } from "../wire/memory";
import { desktopNotifications, locks, serviceWorker } from "../wire/secure";
import { pathOfNotification } from "./place";
import { isQuiet, preference, timeOfDay } from "./preference";
import { playSound } from "./sound";
import { notificationTitle } from "./title";

const alertInterval = 30_000;
/** When each conversation has last notified the user. */
const notifiedAt = new Map<string, number>();

/** Plays a sound and shows a notification on the desktop, if the user wants that. */
export async function notifyUser(notice: NewNotification) {
  const { id } = conversationOf(notice);
  if (notice.transient && Date.now() - (notifiedAt.get(id) ?? 0) < alertInterval) return;
  notifiedAt.set(id, Date.now());
  if (!(await notifyBySound(notice.notificationId, id, channelOf(id)?.categoryId ?? null, notice.communityId))) return;
  const author = notice.authorNickname || nameOf(notice.author ?? undefined) || text.common.somebody;
  const place = notice.channelName ? `#${notice.channelName}` : isGroupDM(id) && nameOfGroup(id);
  const title = [notificationTitle(notice, author, id), place].filter(Boolean).join(" · ");
  const body = notice.message ? describeMessage(notice.message, notice.communityId) : "";
  // A push notification for the same conversation has the same tag, and replaces this one.
  await showOnDesktop(title, body, id || notice.notificationId, pathOfNotification(notice), id);
}

/** Plays a sound, if the user wants one from these places. Returns whether to notify on the desktop too. */
export async function notifyBySound(id: string, ...from: (string | null)[]): Promise<boolean> {
  if (isSilenced(...from)) return false;
  const settings = await preference.settled();
  if (!settings || isQuiet(settings, timeOfDay(new Date()))) return false; // without them, it may be a quiet hour
  if (!(await isFirst(id))) return false;
  if (settings.playSound) playSound(settings.soundType);
  return settings.desktopEnabled && !document.hasFocus();
}

/** Whether this is the first tab that gives the user a notification. The others must stay quiet. */
function isFirst(id: string): Promise<boolean> {
  const manager = locks;
  if (!manager) return isFirstByStorage(id);
  return new Promise((resolve) => {
    // The first tab gets the lock, and holds it until all others have tried.
    const hold = (lock: Lock | null) => {
      resolve(lock !== null);
      return lock ? new Promise((release) => setTimeout(release, 3000)) : undefined;
    };
    void manager.request(`notified:${id}`, { ifAvailable: true }, hold);
  });
}

/** The same without locks. Tabs may write at the same time, so each checks a moment later whose entry has remained. */
async function isFirstByStorage(id: string): Promise<boolean> {
  if (recall("notified")?.startsWith(id)) return false;
  const entry = `${id} ${newUuid()}`;
  remember("notified", entry);
  await new Promise((resolve) => setTimeout(resolve, 100));
  return (recall("notified") ?? entry) === entry;
}

export async function showOnDesktop(title: string, body: string, tag: string, path: string, conversation?: string) {
  if (desktopNotifications?.permission !== "granted") return;
  const worker = await serviceWorker?.getRegistration();
  for (const earlier of (await worker?.getNotifications({ tag })) ?? []) earlier.close(); // a replacement would not pop up
  await worker?.showNotification(title, {
    body,
    tag,
    icon: "/icon-192.png",
    data: { path, conversation },
    silent: true,
  });
}

/** Closes the device's notifications about conversations and reminders that have been read, here or elsewhere. */
export async function closeRead(justRead?: string) {
  if (desktopNotifications?.permission !== "granted") return;
  await unreadKnown;
  const open = (await (await serviceWorker?.getRegistration())?.getNotifications()) ?? [];
  const unread = new Set(unreadItems.peek()?.map((item) => conversationOf(item).id));
  const isRead = ({ tag, data }: (typeof open)[number]) =>
    tag.startsWith("reminder-")
      ? unreadReminders.peek()?.every((id) => !tag.includes(id))
      : data?.conversation &&
        !unread.has(data.conversation) &&
        (data.conversation === justRead || !peekUnread(data.conversation).messages);
  for (const one of open) if (isRead(one)) one.close();
}
