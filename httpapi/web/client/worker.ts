// The service worker makes the client installable, shows push notifications while the client is closed, and receives what
// other apps share. It opens the cached client only if the server doesn't answer, because the server may have a newer one.

/** The part of a worker's global scope that is used here. The compiler knows only the global scope of pages. */
interface Worker {
  registration: ServiceWorkerRegistration;
  navigator: Navigator;
  caches: CacheStorage;
  skipWaiting(): Promise<void>;
  clients: {
    claim(): Promise<void>;
    matchAll(options: { type: "window"; includeUncontrolled: boolean }): Promise<Page[]>;
    openWindow(path: string): Promise<unknown>;
  };
  addEventListener<K extends keyof WorkerEvents>(event: K, handler: (event: WorkerEvents[K]) => void): void;
}
interface Page {
  url: string;
  focus(): Promise<Page>;
  postMessage(message: unknown): void;
}
/** An event during which the browser keeps the worker running until `work` resolves. */
interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}
interface WorkerEvents {
  install: ExtendableEvent;
  activate: ExtendableEvent;
  fetch: { request: Request; respondWith(response: Promise<Response>): void };
  push: ExtendableEvent & { data: { json(): unknown } | null };
  pushsubscriptionchange: ExtendableEvent & { oldSubscription?: PushSubscription | null };
  notificationclick: ExtendableEvent & { notification: Notification };
}
const worker = self as unknown as Worker;

/** The content of a push message. */
interface Push {
  title: string;
  body: string;
  tag: string;
  data: {
    type?: string;
    notificationId?: string;
    communityId?: string;
    channelId?: string | null;
    directMessageGroupId?: string | null;
    messageId?: string | null;
    eventId?: string | null;
  };
}

worker.addEventListener("install", () => void worker.skipWaiting());
worker.addEventListener("activate", (event) => event.waitUntil(worker.clients.claim()));

/** The paths of the chat. Others may be pages of the server, files, or forms that the user is filling in. */
const chatPath = /^\/(c|dm|inbox|saved|friends|clips|call|settings|instance|login|)(\/|$)/;

worker.addEventListener("fetch", (event) => {
  const { request } = event;
  const { pathname } = new URL(request.url);
  if (request.method === "POST" && pathname === "/share") event.respondWith(receiveShare(request));
  if (request.method !== "GET") return;
  if (request.mode === "navigate" && chatPath.test(pathname)) event.respondWith(pageOrCached(request));
  else if (/^\/assets\/.*\.(js|css|woff2)$/.test(pathname))
    event.respondWith(cached(pathname).then((file) => file ?? fetch(request)));
});

/** offline/client-cache.ts fills the cache. A browser that can't read it must still load the client. */
const cached = (path: string) => worker.caches.match(path, { ignoreVary: true }).catch(() => undefined);

/** A network that is connected but carries nothing counts as offline after this time, in ms. */
const offlineTimeout = 3000;
const offlineTimeoutIfOutdated = 30_000;

async function pageOrCached(navigation: Request): Promise<Response> {
  const loading = fetch(navigation);
  const timeout = cached("/outdated").then(
    (isOutdated) =>
      new Promise<undefined>((end) => setTimeout(end, isOutdated ? offlineTimeoutIfOutdated : offlineTimeout)),
  );
  const answer = await Promise.race([loading.catch(() => undefined), timeout]);
  return answer && answer.status < 502 ? answer : ((await cached("/offline")) ?? loading);
}

const maxShareBytes = 100 * 1024 * 1024;

/** Stores the form of the manifest's share_target for offline/share.tsx, in place of an earlier one. */
async function receiveShare(request: Request): Promise<Response> {
  try {
    await worker.caches.delete("share");
    const form = await request.formData();
    if (new Blob([...form.values()]).size > maxShareBytes) throw new Error("too large");
    const cache = await worker.caches.open("share");
    await cache.put("/share", new Response(form, { headers: { Date: new Date().toUTCString() } }));
    return Response.redirect(new URL("/", request.url), 303);
  } catch {
    return Response.redirect(new URL("/?share=failed", request.url), 303);
  }
}

const icons = { icon: "/icon-192.png", badge: "/badge-96.png" };
let lastPush: Promise<unknown> = Promise.resolve();

worker.addEventListener("push", (event) => {
  if (!event.data) return;
  const push = event.data.json() as Push;
  const show = push.data.type === "CALL" ? showCall : showMessage;
  lastPush = lastPush.catch(() => undefined).then(() => show(push)); // in turn, because each counts those before it
  event.waitUntil(Promise.all([lastPush, worker.navigator.setAppBadge?.().catch(() => undefined)]));
});

/**
 * Shows one notification for each conversation or reminder. It replaces that of an open page (notice/notify.ts).
 * It never keeps an earlier text, because the worker doesn't learn when that message is deleted or read.
 */
async function showMessage({ title, body, tag: id, data }: Push) {
  const conversation = data.type !== "REMINDER" && data.messageId && (data.channelId ?? data.directMessageGroupId);
  const tag = conversation || id;
  const earlier = await worker.registration.getNotifications({ tag });
  const ids = [...new Set([...earlier.flatMap((one) => one.data?.ids ?? []), data.notificationId ?? id])].slice(-99);
  for (const one of earlier) one.close(); // Safari doesn't replace by tag, and other browsers would do it silently
  await worker.registration.showNotification(ids.length > 1 ? `${title} (${ids.length})` : title, {
    body,
    tag,
    ...icons,
    data: { path: pathOf(data), ids, conversation },
  });
}

/**
 * Shows an incoming call. Browsers demand a notification for every push, so if a page already shows this call
 * (notice/call.ts), a silent copy replaces that. Only a page learns when the ring ends, and closes it.
 */
async function showCall(push: Push) {
  const callIn = push.data.directMessageGroupId;
  const tag = `call-${callIn}`;
  const earlier = await worker.registration.getNotifications({ tag });
  const ofPage = earlier.find(({ data }) => data?.ringsUntil > Date.now());
  for (const one of earlier) if (one !== ofPage) one.close(); // or a new call would replace an old one silently
  const { title, body } = ofPage ?? push;
  const data = { path: pathOf(push.data), callIn };
  const options = { body, tag, ...icons, data, silent: !!ofPage, requireInteraction: !!ofPage };
  await worker.registration.showNotification(title, options);
  const shown = await worker.registration.getNotifications({ tag });
  if (shown.length > 1) ofPage?.close(); // Safari doesn't replace by tag
}

worker.addEventListener("pushsubscriptionchange", (event) => event.waitUntil(resubscribe(event.oldSubscription)));

/**
 * Gives the server a new subscription after the browser has ended the old one, even while no page is open. If this
 * fails, the client does it at its next start (notice/device.ts).
 */
async function resubscribe(old: PushSubscription | null | undefined) {
  const { accessToken } = await refresh(); // fails after a logout
  const { publicKey } = await request<{ publicKey: string }>("GET", "/api/push/vapid-public-key", accessToken);
  const options = { userVisibleOnly: true, applicationServerKey: publicKey };
  const { endpoint, keys } = (await worker.registration.pushManager.subscribe(options)).toJSON();
  const userAgent = worker.navigator.userAgent.slice(0, 200);
  await request("POST", "/api/push/subscribe", accessToken, { endpoint, keys, userAgent });
  if (old && old.endpoint !== endpoint)
    await request("DELETE", "/api/push/unsubscribe", accessToken, { endpoint: old.endpoint });
}

/** Leaves the key for the next page, which may need it (wire/retry-key.ts). */
async function refresh() {
  const retryKey = (await (await cached("/refresh-key"))?.text()) ?? crypto.randomUUID();
  await (await worker.caches.open("refresh-key")).put("/refresh-key", new Response(retryKey));
  return request<{ accessToken: string }>("POST", "/api/auth/refresh", undefined, { retryKey });
}

/** Sends a REST request. The worker can't import wire/rest.ts, because it must be a single file. */
async function request<T>(method: string, path: string, accessToken?: string, body?: object): Promise<T> {
  const headers: Record<string, string> = {};
  if (accessToken) headers.Authorization = `Bearer ${accessToken}`;
  if (body) headers["Content-Type"] = "application/json";
  const response = await fetch(path, { method, headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status}`);
  return response.json();
}

/** The path of what a notification is about. */
function pathOf({ type, communityId, channelId, directMessageGroupId, messageId, eventId }: Push["data"]): string {
  if (type === "REPORT") return communityId ? `/c/${communityId}/settings/reports` : "/instance/reports";
  if (type === "APPLICATION" && communityId) return `/c/${communityId}`;
  if (type === "FRIEND_REQUEST") return "/friends";
  if (eventId) return `/c/${communityId}/events/${eventId}`;
  const message = messageId ? `/${messageId}` : "";
  if (communityId && channelId) return `/c/${communityId}/${channelId}${message}`;
  return directMessageGroupId ? `/dm/${directMessageGroupId}${message}` : "/inbox";
}

worker.addEventListener("notificationclick", (event) => {
  event.notification.close();
  const { path = "/inbox" } = (event.notification.data ?? {}) as { path?: string };
  event.waitUntil(open(path));
});

/** Opens a path in the chat's window that was used last, or else in a new window. */
async function open(path: string) {
  const pages = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  const chat = pages.find(({ url }) => chatPath.test(new URL(url).pathname));
  const focused = await chat?.focus().catch(() => undefined); // it may have closed just now
  if (focused) focused.postMessage({ open: path });
  else await worker.clients.openWindow(path);
}
