import { systemClock } from "./clock.js";
import { Failure, failureFrom } from "./failure.js";

/** How long the server may take to begin its answer, in ms. A stalled connection reports no error. */
const timeoutMs = 30_000;
/** The same for a request whose body may be slow to send. */
export const longTimeoutMs = 120_000;

/** Like fetch, but it fails with a Failure that names the server. */
export async function reach(url: string, init: RequestInit): Promise<Response> {
  try {
    return await fetch(url, { credentials: "omit", redirect: "error", ...init });
  } catch (error) {
    const { cause = error } = error as Error; // in Node.js, the cause says more than "fetch failed"
    const page = typeof location === "undefined" ? undefined : location.origin;
    const { origin } = new URL(url, page);
    const hint = page && page !== origin ? ". Does its --cors-origin name this page's origin?" : "";
    throw new Failure("offline", 0, `Can't reach ${origin}: ${(cause as Error).message || "no connection"}${hint}`);
  }
}

/** Like `reach`, with a timeout. If `init.signal` aborts, it fails with its reason. */
export async function fetchFrom(url: URL, init: RequestInit, ms = timeoutMs): Promise<Response> {
  const timeout = new AbortController();
  const cancelTimeout = systemClock.after(ms, () => timeout.abort(new Error("no answer in time")));
  const signal = init.signal ? AbortSignal.any([init.signal, timeout.signal]) : timeout.signal;
  try {
    return await reach(url.href, { ...init, signal });
  } catch (failure) {
    init.signal?.throwIfAborted();
    throw failure;
  } finally {
    cancelTimeout();
  }
}

/** Returns the JSON of an answer, or throws the failure that it reports. */
export async function replyOf<T>(response: Response): Promise<T> {
  if (!response.ok) throw await failureFrom(response);
  const noJson = () => new Failure("offline", 0, `The answer of ${response.url} is no JSON. Is it a Rookery server?`);
  return response.json().catch(() => Promise.reject(noJson()));
}
