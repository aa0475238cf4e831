// Replaces the parts of a browser that manage push subscriptions. Real ones need the push service of their vendor.

import "./browser";

let count = 0;

export const pushManager = {
  current: null as ReturnType<typeof newSubscription> | null,
  getSubscription: async () => pushManager.current,
  async subscribe({ applicationServerKey }: { applicationServerKey: string }) {
    if (pushManager.current && pushManager.current.key !== applicationServerKey) throw new Error("InvalidStateError");
    pushManager.current ??= newSubscription(applicationServerKey);
    return pushManager.current;
  },
};

function newSubscription(key: string) {
  const endpoint = `https://push.test/${++count}`;
  const bytes = Uint8Array.from(atob(key.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
  return {
    key,
    endpoint,
    expirationTime: null as number | null,
    options: { applicationServerKey: bytes.buffer },
    toJSON: () => ({ endpoint, keys: { p256dh: "p", auth: "a" } }),
    async unsubscribe() {
      pushManager.current = null;
    },
  };
}

/** The event handlers of the service worker. */
export const workerHandlers = new Map<string, (event: object) => void>();

/** The notifications that are showing. As in Safari, one doesn't replace another with its tag. */
export const showing = new Set<{
  title: string;
  body?: string;
  tag: string;
  silent?: boolean;
  data?: { path?: string };
}>();

const registration = {
  pushManager,
  getNotifications: async ({ tag }: { tag: string }) => [...showing].filter((one) => one.tag === tag),
  async showNotification(title: string, options: { tag: string }) {
    const one = { ...options, title, close: (): boolean => showing.delete(one) };
    showing.add(one);
  },
};
const cached = new Map<string, Response>();
const cache = {
  match: async (path: string) => cached.get(path)?.clone(),
  put: async (path: string, response: Response) => cached.set(path, response),
  delete: async (path: string) => cached.delete(path),
};
const caches = { open: async () => cache, match: cache.match };
const serviceWorker = { ready: Promise.resolve(registration), getRegistration: async () => registration };
const navigator = { userAgent: "test", serviceWorker };
Object.defineProperty(globalThis, "navigator", { value: navigator });
Object.assign(globalThis, {
  isSecureContext: true,
  PushManager: class {},
  Notification: { permission: "granted", requestPermission: async () => "granted" },
  caches,
  self: { caches, registration, navigator, addEventListener: workerHandlers.set.bind(workerHandlers) },
});
