import { newUuid } from "../sdk/uuid";
import { recall, remember } from "./memory";
import { cacheStorage } from "./secure";

// If the answer to a refresh is lost, the browser keeps a token that the server has consumed. Using it again would end
// the session as stolen, unless the request has the same key as the first. The key exists only until an answer arrives,
// so a copy of the browser's profile rarely includes it.

const storageKey = "refresh-key";

/** worker.ts refreshes too, and has no localStorage. So the key is also in a cache, where a worker can exist. */
const inCache = <T>(use: (cache: Cache, path: string) => Promise<T>) =>
  cacheStorage
    ?.open(storageKey)
    .then((cache) => use(cache, "/refresh-key"))
    .catch(() => undefined);

/** Runs a refresh with the key that all tabs share. */
export async function withRetryKey<T>(refresh: (key: string) => Promise<T>): Promise<T> {
  const attempt = newUuid();
  const cached = cacheStorage && (await inCache(async (cache, path) => (await cache.match(path))?.text()));
  const key = recall(storageKey)?.split(" ")[0] || cached || attempt;
  const stored = `${key} ${attempt}`;
  remember(storageKey, stored);
  void inCache((cache, path) => cache.put(path, new Response(key)));
  const result = await refresh(key);
  if (recall(storageKey) === stored) forgetRetryKey(); // otherwise a later attempt still needs it
  return result;
}

export function forgetRetryKey() {
  remember(storageKey, undefined);
  void inCache((cache, path) => cache.delete(path));
}
