// Browsers offer these APIs only to pages from HTTPS or localhost. At any other address they are undefined, although
// their standard types deny that. The linter forbids using them in other files (biome.jsonc), so that the compiler
// demands a check wherever they are used.

const available: Partial<Navigator> = globalThis.navigator ?? {};

export const { clipboard, locks, mediaDevices, serviceWorker, wakeLock } = available;

export const cacheStorage: CacheStorage | undefined = globalThis.caches;

/** Over plain HTTP, some browsers have this class but deny every request for permission. */
export const desktopNotifications: typeof Notification | undefined = globalThis.isSecureContext
  ? globalThis.Notification
  : undefined;

/** Shows a number on the icon of the installed client. Does nothing if the client is not installed. */
export const setAppBadge = (count: number) => void available.setAppBadge?.(count).catch(() => undefined);

/** Loads a script for the audio thread. Call it only if `mediaDevices` exists. */
export const addWorklet = (context: BaseAudioContext, url: string) => context.audioWorklet.addModule(url);

/** The browser's access to passkeys. */
export const credentials = "PublicKeyCredential" in globalThis ? available.credentials : undefined;

export type PasskeyCredential = PublicKeyCredential;
