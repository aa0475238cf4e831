import { desktopNotifications, serviceWorker } from "../wire/secure";
import { deleteStoredFiles } from "./file-store";

/** Matches the entries about the device, or about a login in progress. Every other entry belongs to the user. */
const deviceKey =
  /^((look|members|hidesCallChat|muted|call|push|\w+Offer|ignoredAddressWarning|keeper|was-in|logging-out|refresh-key|sso|registering|setup-token)$|language|cached-language|display-name |link-events-seen-|folded:)/;

export function deleteEntries(storage: Storage) {
  for (const key of Object.keys(storage)) if (!deviceKey.test(key)) storage.removeItem(key);
}

/** Deletes all that the browser has of the user. The page must load again afterwards. */
export async function deleteStoredData() {
  clearHttpCache();
  await Promise.allSettled([deleteStoredFiles(), closeNotifications()]);
  deleteEntries(localStorage);
  deleteEntries(sessionStorage);
}

/** Only a header of the server can delete cached files. If this fails, the next user's login tries again. */
export function clearHttpCache() {
  fetch("/?clear-cache", { method: "HEAD", keepalive: true }).catch(() => undefined);
}

export async function closeNotifications() {
  if (desktopNotifications?.permission !== "granted") return;
  for (const one of (await (await serviceWorker?.getRegistration())?.getNotifications()) ?? []) one.close();
}
