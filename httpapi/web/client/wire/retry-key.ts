import { recall, remember } from "./memory";
import { newUuid } from "./uuid";

// If the answer to a refresh is lost, the browser keeps a token that the server has consumed. Using it again would end
// the session as stolen, unless the request has the same key as the first. The key exists only until an answer arrives,
// so a copy of the browser's profile doesn't include it.

const storageKey = "refresh-key";

/** Runs a refresh with the key that all tabs share. */
export async function withRetryKey<T>(refresh: (key: string) => Promise<T>): Promise<T> {
  const attempt = newUuid();
  const key = recall(storageKey)?.split(" ")[0] || attempt;
  const stored = `${key} ${attempt}`;
  remember(storageKey, stored);
  const result = await refresh(key);
  if (recall(storageKey) === stored) remember(storageKey, undefined); // otherwise a later attempt still needs it
  return result;
}
