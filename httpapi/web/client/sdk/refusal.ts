import type { Cancel, Clock } from "./clock.js";
import type { FailureFacts } from "./failure.js";

export type RefusalReason = "busy" | "rateLimited";

/** A refusal, and the time of its retry in ms since 1970. */
export interface Refusal {
  reason: RefusalReason;
  retryAt: number;
}

const longestJitterMs = 10_000;
/** A retry may be refused again, and the notice shouldn't flicker in between. */
const lingerMs = 400;

/** Why the server has refused a request that it wants to get again later. Such a request has had no effect. */
export function refusalOf({ code, errorCode, retryAfterMs }: FailureFacts): RefusalReason | undefined {
  if (!retryAfterMs) return undefined;
  if (code === "unavailable") return "busy";
  return code === "rate_limited" && errorCode !== "TOO_MANY_CODES" ? "rateLimited" : undefined;
}

/** Decides when a refused request is sent again. */
export class Refusals {
  readonly #clock: Clock;
  readonly #random: () => number;
  readonly #show?: (latest: Refusal | undefined) => void;
  #retryAt = 0;
  #cancelEnd?: Cancel;

  /** `show` is given the refusal with the latest retry, and undefined once that is over. */
  constructor(clock: Clock, random: () => number, show?: (latest: Refusal | undefined) => void) {
    this.#clock = clock;
    this.#random = random;
    this.#show = show;
  }

  /** Whether a refusal is still being waited out. */
  isWaiting = () => this.#retryAt > this.#clock.now();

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
    const isLatest = retryAt > this.#retryAt;
    if (isLatest) this.#retryAt = retryAt;
    if (isLatest && this.#show) {
      this.#show({ reason, retryAt });
      this.#cancelEnd?.();
      this.#cancelEnd = this.#clock.after(ms + lingerMs, () => {
        this.#retryAt = 0;
        this.#show?.(undefined);
      });
    }
    return ms;
  }
}
