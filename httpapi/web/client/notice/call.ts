import { isRinging, onRing, type Ring } from "../call/incoming";
import { playRing } from "../call/tone";
import { ringTimeMs } from "../sdk/limits";
import { isGroupDM } from "../state/group";
import { onInitialData } from "../state/initial-data";
import { pathOf } from "../state/route";
import { isSilenced } from "../state/silence";
import { nameOf } from "../state/user";
import { text } from "../text";
import { desktopNotifications, locks, serviceWorker } from "../wire/secure";
import { isQuiet, preference, timeOfDay } from "./preference";

/** Rings for incoming calls, and shows them on the desktop while they ring. */
export function listenForCalls() {
  onRing((ring, ended) => {
    notifyCallee(ring, ended).catch(() => undefined); // the page shows the call anyway
    ended.addEventListener("abort", closeEnded);
    setTimeout(closeEnded, ringTimeMs); // a push can arrive after an early end
  });
  onInitialData(() => void closeEnded());
  addEventListener("focus", closeEnded);
}

async function notifyCallee(ring: Ring, ended: AbortSignal) {
  const isNotifier = claimNotification(ring, ended);
  const settings = await preference.settled();
  if (ended.aborted || isSilenced(ring.dmGroupId) || (settings && isQuiet(settings, timeOfDay(new Date())))) return;
  playRing(ended).catch(() => undefined); // a device may have no audio
  if (settings?.desktopEnabled && settings.dmNotifications && (await isNotifier) && !document.hasFocus())
    await showCall(ring);
}

/** The tab with the focus claims first, so that no other notifies of a call that the user sees. */
const focusHeadStartMs = 300;

/** Returns whether this is the one tab that may notify of a call. */
async function claimNotification({ dmGroupId }: Ring, ended: AbortSignal) {
  const end = new Promise((resolve) => ended.addEventListener("abort", resolve));
  if (!document.hasFocus()) await new Promise((resolve) => setTimeout(resolve, focusHeadStartMs));
  return new Promise<boolean>((resolve) => {
    if (!locks || ended.aborted) return resolve(false);
    void locks.request(`ring:${dmGroupId}`, { ifAvailable: true }, (lock) => {
      resolve(!!lock);
      return end;
    });
  });
}

const registration = async () =>
  desktopNotifications?.permission === "granted" ? serviceWorker?.getRegistration() : undefined;

/** worker.ts shows the push for a call with the same tag, and reads this data. */
async function showCall({ dmGroupId, starter, since }: Ring) {
  const tag = `call-${dmGroupId}`;
  const worker = await registration();
  if (!worker || (await worker.getNotifications({ tag })).length > 0) return;
  const callFrom = isGroupDM(dmGroupId) ? text.call.groupCallFrom : text.call.callFrom;
  await worker.showNotification(callFrom(nameOf(starter)), {
    body: text.call.openToAnswer,
    tag,
    icon: "/icon-192.png",
    badge: "/badge-96.png",
    requireInteraction: true,
    data: { path: pathOf.group(dmGroupId), callIn: dmGroupId, ringsUntil: since + ringTimeMs },
  });
  await closeEnded(); // it may have ended meanwhile
}

async function closeEnded() {
  const open = (await (await registration())?.getNotifications()) ?? [];
  for (const one of open) if (one.data?.callIn && !isRinging(one.data.callIn)) one.close();
}
