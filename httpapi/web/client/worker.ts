// The service worker makes the client installable, and shows push notifications while the client is closed. Without a
// connection it shows a page that waits for one. It never caches the client, which may not work with a newer server.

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
  message: ExtendableEvent & { data: string };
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
    communityId?: string;
    channelId?: string | null;
    directMessageGroupId?: string | null;
    messageId?: string | null;
  };
}

worker.addEventListener("install", () => void worker.skipWaiting());
worker.addEventListener("activate", (event) => event.waitUntil(worker.clients.claim()));

// From shell/offline-page.ts.
worker.addEventListener("message", (event) => {
  const page = new Response(event.data, { headers: { "Content-Type": "text/html; charset=utf-8" } });
  event.waitUntil(worker.caches.open("offline").then((cache) => cache.put("/offline", page)));
});

worker.addEventListener("fetch", (event) => {
  const { mode, method, url } = event.request;
  const isChat = /^\/(c\/|dm\/|inbox|friends|settings|$)/.test(new URL(url).pathname);
  if (mode === "navigate" && method === "GET" && isChat) event.respondWith(pageOrOffline(event.request));
});

/** A network that is connected but carries nothing counts as offline after this time, in ms. */
const offlineTimeout = 15_000;

async function pageOrOffline(navigation: Request): Promise<Response> {
  const loading = fetch(navigation);
  const answer = await Promise.race([
    loading.catch(() => undefined),
    new Promise<undefined>((end) => setTimeout(end, offlineTimeout)),
  ]);
  return answer && answer.status < 502 ? answer : ((await worker.caches.match("/offline")) ?? loading);
}

let lastPush: Promise<unknown> = Promise.resolve();

worker.addEventListener("push", (event) => {
  if (!event.data) return;
  const push = event.data.json() as Push;
  lastPush = lastPush.catch(() => undefined).then(() => show(push)); // in turn, because each counts those before it
  event.waitUntil(Promise.all([lastPush, worker.navigator.setAppBadge?.().catch(() => undefined)]));
});

/** Shows one notification for each conversation. It replaces that of an open page (notice/alert.ts). */
async function show({ title, body, tag: id, data }: Push) {
  const conversation = data.messageId && (data.channelId ?? data.directMessageGroupId);
  const tag = conversation || id;
  const earlier = await worker.registration.getNotifications({ tag });
  const ids = [...new Set([...earlier.flatMap((one) => one.data?.ids ?? []), id])].slice(-99);
  for (const one of earlier) one.close(); // Safari doesn't replace by tag, and other browsers would do it silently
  await worker.registration.showNotification(ids.length > 1 ? `${title} (${ids.length})` : title, {
    body,
    tag,
    icon: "/icon-192.png",
    badge: "/badge-96.png",
    data: { path: pathOf(data), ids, conversation },
  });
}

worker.addEventListener("pushsubscriptionchange", (event) => event.waitUntil(resubscribe(event.oldSubscription)));

/**
 * Gives the server a new subscription after the browser has ended the old one, even while no page is open. If this
 * fails, the client does it at its next start (notice/device.ts).
 */
async function resubscribe(old: PushSubscription | null | undefined) {
  const { accessToken } = await request<{ accessToken: string }>("POST", "/api/auth/refresh"); // fails after a logout
  const { publicKey } = await request<{ publicKey: string }>("GET", "/api/push/vapid-public-key", accessToken);
  const options = { userVisibleOnly: true, applicationServerKey: publicKey };
  const { endpoint, keys } = (await worker.registration.pushManager.subscribe(options)).toJSON();
  const userAgent = worker.navigator.userAgent.slice(0, 200);
  await request("POST", "/api/push/subscribe", accessToken, { endpoint, keys, userAgent });
  if (old && old.endpoint !== endpoint)
    await request("DELETE", "/api/push/unsubscribe", accessToken, { endpoint: old.endpoint });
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
function pathOf({ type, communityId, channelId, directMessageGroupId, messageId }: Push["data"]): string {
  if (type === "REPORT") return communityId ? `/c/${communityId}/settings/reports` : "/instance/reports";
  const message = messageId ? `/${messageId}` : "";
  if (communityId && channelId) return `/c/${communityId}/${channelId}${message}`;
  return directMessageGroupId ? `/dm/${directMessageGroupId}${message}` : "/inbox";
}

worker.addEventListener("notificationclick", (event) => {
  event.notification.close();
  const { path = "/inbox" } = (event.notification.data ?? {}) as { path?: string };
  event.waitUntil(open(path));
});

/** Opens a path in the client's window if there is one, else in a new window. */
async function open(path: string) {
  const [page] = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  if (!page) await worker.clients.openWindow(path);
  else (await page.focus()).postMessage({ open: path });
}
