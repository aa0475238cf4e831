import { Failure } from "../sdk/failure";
import { refusalOf } from "../sdk/refusal";
import { refusals } from "./refusal";

/** Sends one of many requests, and waits whenever the server is busy or its rate limit refuses it. */
export async function patiently<T>(request: () => Promise<T>): Promise<T> {
  for (;;) {
    // This keeps the requests below the usual rate limits.
    const pause = wait(120);
    try {
      return (await Promise.all([request(), pause]))[0];
    } catch (reason) {
      if (!(reason instanceof Failure) || (reason.code !== "rate_limited" && !refusalOf(reason))) throw reason;
      await wait(Math.max(1000, refusals.waitAfter(reason)));
    }
  }
}

const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
