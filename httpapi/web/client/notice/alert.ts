import { excerpt } from "../markdown/excerpt";
import { recall, remember } from "../state/memory";
import { desktopNotifications, locks, serviceWorker } from "../state/secure";
import { isSilenced } from "../state/silence";
import { nameOf } from "../state/user";
import { newUuid } from "../state/uuid";
import { text } from "../text";
import { notifying } from "../text/notifying";
import type { NewNotification } from "../wire/types";
import { pathOfNotification } from "./place";
import { isQuiet, preference, timeOfDay } from "./preference";
import { playSound } from "./sound";

/** Plays a sound and shows a notification on the desktop, if the user wants that. */
export async function alertUser(notice: NewNotification) {
  if (isSilenced(notice.communityId ?? notice.directMessageGroupId)) return;
  const settings = await preference.settled();
  if (!settings || isQuiet(settings, timeOfDay(new Date()))) return; // without them, it may be a quiet hour
  if (!(await isFirst(notice.notificationId))) return;
  if (settings.playSound) playSound(settings.soundType);
  if (settings.desktopEnabled && !document.hasFocus()) await showOnDesktop(notice);
}

/** Whether this is the first tab that alerts the user of a notification. The others must stay quiet. */
function isFirst(id: string): Promise<boolean> {
  const manager = locks;
  if (!manager) return isFirstByStorage(id);
  return new Promise((resolve) => {
    // The first tab gets the lock, and holds it until all others have tried.
    const hold = (lock: Lock | null) => {
      resolve(lock !== null);
      return lock ? new Promise((release) => setTimeout(release, 3000)) : undefined;
    };
    void manager.request(`alert:${id}`, { ifAvailable: true }, hold);
  });
}

/** The same without locks. Tabs may write at the same time, so each checks a moment later whose entry has remained. */
async function isFirstByStorage(id: string): Promise<boolean> {
  if (recall("alert")?.startsWith(id)) return false;
  const entry = `${id} ${newUuid()}`;
  remember("alert", entry);
  await new Promise((resolve) => setTimeout(resolve, 100));
  return (recall("alert") ?? entry) === entry;
}

async function showOnDesktop(notice: NewNotification) {
  if (desktopNotifications?.permission !== "granted") return;
  const worker = await serviceWorker?.getRegistration();
  const author = notice.authorNickname || nameOf(notice.author ?? undefined) || text.common.somebody;
  const title = `${author} ${notifying.did(notice.type)}${notice.channelName ? ` · #${notice.channelName}` : ""}`;
  // A push notification for the same event has the same tag, and replaces this one.
  await worker?.showNotification(title, {
    body: excerpt(notice.message?.spans ?? [], notice.communityId),
    tag: notice.notificationId,
    icon: "/icon-192.png",
    data: { path: pathOfNotification(notice) },
    silent: true,
  });
}
