import { Failure } from "./failure";

/** Sends one of many requests, and waits whenever the server's rate limit refuses it. */
export async function patiently<T>(request: () => Promise<T>): Promise<T> {
  for (;;) {
    // This keeps the socket below the rate at which the server closes it.
    const pause = wait(120);
    try {
      return (await Promise.all([request(), pause]))[0];
    } catch (reason) {
      if (!(reason instanceof Failure) || reason.code !== "rate_limited") throw reason;
      await wait(Math.max(1000, reason.retryAfterMs));
    }
  }
}

const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
