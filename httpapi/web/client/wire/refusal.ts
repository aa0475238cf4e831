import { signal } from "@preact/signals";
import { type Cancel, type Clock, systemClock } from "./clock";
import type { FailureFacts } from "./failure";

export type RefusalReason = "busy" | "rateLimited";

const longestJitterMs = 10_000;
/** A retry may be refused again, and the notice shouldn't flicker in between. */
const lingerMs = 400;

/** Why the server has refused a request that it wants to get again later. Such a request has had no effect. */
export function refusalOf({ code, errorCode, retryAfterMs }: FailureFacts): RefusalReason | undefined {
  if (!retryAfterMs) return undefined;
  if (code === "unavailable") return "busy";
  return code === "rate_limited" && errorCode !== "TOO_MANY_CODES" ? "rateLimited" : undefined;
}

/** Decides when a refused request is sent again, and lets the page say what it's waiting for. */
export class Refusals {
  /** The refusal with the latest retry, in ms since 1970. */
  readonly current = signal<{ reason: RefusalReason; retryAt: number } | undefined>(undefined);

  readonly #clock: Clock;
  readonly #random: () => number;
  #cancelEnd?: Cancel;

  constructor(clock: Clock, random: () => number) {
    this.#clock = clock;
    this.#random = random;
  }

  /**
   * Call it only for a request that will be retried. Returns the wait in ms: at least what the server has asked for, and
   * random, so that its clients don't all return at once. It's 0 if the server has named no time.
   */
  waitAfter(failure: FailureFacts): number {
    const asked = failure.retryAfterMs || 0;
    const reason = refusalOf(failure);
    if (!reason) return asked;
    const ms = asked + this.#random() * Math.min(asked, longestJitterMs);
    const retryAt = this.#clock.now() + ms;
    if (retryAt > (this.current.peek()?.retryAt ?? 0)) {
      this.current.value = { reason, retryAt };
      this.#cancelEnd?.();
      this.#cancelEnd = this.#clock.after(ms + lingerMs, () => {
        this.current.value = undefined;
      });
    }
    return ms;
  }

  /** The ms until the latest retry. */
  get remainingMs(): number {
    return Math.max(0, (this.current.peek()?.retryAt ?? 0) - this.#clock.now());
  }
}

/** The refusals of the page. chat/trouble.tsx shows them. */
export const refusals = new Refusals(systemClock, Math.random);
