import { signal } from "@preact/signals";
import { command, read } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { desktopNotifications, serviceWorker } from "../wire/secure";

/**
 * Whether this browser receives push notifications, which it shows while the client is closed. "blocked": the user has
 * forbidden notifications in the browser; "insecure": the page is not from HTTPS; "impossible": the browser does not
 * support them; "refused": the browser's push service has refused, or is turned off.
 */
export type PushState = "on" | "off" | "blocked" | "insecure" | "impossible" | "refused" | "unknown";

export const pushState = signal<PushState>("unknown");

/** The localStorage entry that exists while the user wants push notifications. A browser may drop its subscription. */
const wantedKey = "push";

const isSupported = () => !!desktopNotifications && !!serviceWorker && "PushManager" in globalThis;

const subscription = async () => (await serviceWorker?.getRegistration())?.pushManager?.getSubscription();

/** Whether the user allows the browser to show notifications. */
export const notificationsAllowed = signal(desktopNotifications?.permission === "granted");

/** Makes the browser ask the user whether it may show notifications. Browsers do this only after a click. */
export async function askPermission() {
  notificationsAllowed.value = (await desktopNotifications?.requestPermission()) === "granted";
  return notificationsAllowed.value;
}

/** Updates `pushState`. */
export async function updatePushState() {
  if (!isSecureContext) pushState.value = "insecure";
  else if (!isSupported()) pushState.value = "impossible";
  else if (desktopNotifications?.permission === "denied") pushState.value = "blocked";
  else pushState.value = (await subscription()) ? "on" : "off";
}

/** Turns push notifications on for this browser, if the user allows them. Call it after a click. */
export async function enablePush() {
  try {
    if (await askPermission()) await subscribe();
    await updatePushState();
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    pushState.value = "refused";
  }
}

/**
 * Keeps push notifications working if they are on. Since the last visit, the server may have got another key, the
 * browser may have replaced or dropped its subscription, or another user may have logged in.
 */
export async function renewPush() {
  if (!isSupported() || desktopNotifications?.permission !== "granted") return;
  if (!recall(wantedKey) && !(await subscription())) return;
  remember(wantedKey, "yes"); // so that the next visit tries again if this one fails halfway
  await subscribe().finally(updatePushState);
}

/** Makes sure that the browser has a subscription for the server's current key, and that the server knows it. */
async function subscribe() {
  const { publicKey } = await read("push.key", {});
  const manager = (await serviceWorker?.ready)?.pushManager;
  if (!publicKey || !manager) return;
  let current = await manager.getSubscription();
  if (current && !isUsable(current, publicKey)) {
    await unsubscribe(current);
    current = null;
  }
  current ??= await manager.subscribe({ userVisibleOnly: true, applicationServerKey: publicKey });
  const { endpoint = "", keys: { p256dh = "", auth = "" } = {} } = current.toJSON();
  await command("push.subscribe", { endpoint, keys: { p256dh, auth }, userAgent: navigator.userAgent.slice(0, 200) });
  remember(wantedKey, "yes");
}

/** Whether a subscription has not expired, and belongs to a public key, which is in base64url. */
function isUsable({ options, expirationTime }: PushSubscription, publicKey: string): boolean {
  if (expirationTime && expirationTime <= Date.now()) return false;
  const ownKey = String.fromCharCode(...new Uint8Array(options.applicationServerKey ?? []));
  return ownKey === atob(publicKey.replaceAll("-", "+").replaceAll("_", "/"));
}

async function unsubscribe(from: PushSubscription) {
  await command("push.unsubscribe", { endpoint: from.endpoint });
  await from.unsubscribe();
}

/** Turns push notifications off for this browser. */
export async function disablePush() {
  const current = await subscription();
  if (current) await unsubscribe(current);
  remember(wantedKey, undefined);
  pushState.value = "off";
}

/** Ends push notifications after the user has logged out. The server notices it when the next one fails. */
export async function unregister() {
  remember(wantedKey, undefined);
  await (await subscription())?.unsubscribe();
}
