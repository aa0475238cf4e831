import { type Cancel, systemClock } from "./clock.js";
import { Failure } from "./failure.js";
import { type Refusals, refusalOf } from "./refusal.js";

export interface RetryOptions {
  /** Whether the request does no harm if the server executes it twice. */
  isSafe: boolean;
  /** When to give up, in ms since 1970. */
  deadline: () => number;
  /** Ends the wait for the next attempt, which then fails with the signal's reason. */
  signal: AbortSignal;
}

const longestPauseMs = 5000;

/** Repeats a request that the server has refused for now, and a safe one after any temporary failure. */
export async function retry<T>(
  attempt: (isRetry: boolean) => Promise<T>,
  refusals: Refusals,
  { isSafe, deadline, signal }: RetryOptions,
): Promise<T> {
  for (let count = 0; ; count++) {
    signal.throwIfAborted();
    try {
      return await attempt(count > 0);
    } catch (failure) {
      signal.throwIfAborted();
      if (!(failure instanceof Failure) || !failure.temporary) throw failure;
      const hadNoEffect = refusalOf(failure) && failure.errorCode; // without a reason, the answer is a proxy's
      const ms = refusals.waitAfter(failure) || Math.min(longestPauseMs, 250 * (2 ** count - 1));
      if (!(isSafe || hadNoEffect) || Date.now() + ms >= deadline()) throw failure;
      if (ms > 0) await waitFor((done) => systemClock.after(ms, done), signal);
    }
  }
}

/** Waits until `done` is called or the signal aborts. Either way it then calls the function that `begin` has returned. */
export function waitFor(begin: (done: () => void) => Cancel | undefined, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const done = () => {
      cancel?.();
      signal.removeEventListener("abort", done);
      if (signal.aborted) reject(signal.reason);
      else resolve();
    };
    const cancel = begin(done);
    signal.addEventListener("abort", done);
  });
}
