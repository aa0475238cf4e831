import { type Clock, elapsed } from "./clock.js";
import { Failure } from "./failure.js";

/** The access token and the cookie for loading images expire after one hour. */
const renewAfterMs = 45 * 60_000;
const timeoutMs = 30_000;
/** The longest pause after an error of the server, unless it asks for more. */
const longestPauseMs = 10_000;

/** The access token and its renewal. The public functions are bound to the instance. */
export class AccessToken {
  readonly #clock: Clock;
  readonly #fetchToken: (timeout: AbortSignal) => Promise<string>;
  #value = "";
  /** A token is also missing while the first renewal hasn't succeeded. */
  #isLoggedOut = false;
  /** A date and not a timer, because timers stand still while a device sleeps. */
  #receivedAt?: number;
  #renewal?: Promise<void>;
  #pause?: { since: number; ms: number; failure: Failure; count: number };

  /** `fetchToken` fails with a Failure. */
  constructor(clock: Clock, fetchToken: (timeout: AbortSignal) => Promise<string>) {
    this.#clock = clock;
    this.#fetchToken = fetchToken;
  }

  current = () => this.#value;

  isDue = () => this.#receivedAt !== undefined && elapsed(this.#receivedAt, this.#clock) >= renewAfterMs;

  /** An empty token says that no one is logged in. */
  set = (value: string, lifetime?: "never expires") => {
    this.#value = value;
    this.#isLoggedOut = !value;
    this.#receivedAt = value && !lifetime ? this.#clock.now() : undefined;
    this.#pause = undefined;
  };

  /** Resolves when no renewal is in progress. */
  ready = () => this.#renewal ?? Promise.resolve();

  /** Gets a new token. All callers share one request and one backoff. Fails with status 401 when no one is logged in. */
  renew = () => {
    this.#renewal ??= this.#renew().finally(() => {
      this.#renewal = undefined;
    });
    return this.#renewal;
  };

  /** A failure needs no report: the token may still be valid, and it stays due. */
  renewIfDue = async () => {
    if (this.isDue()) await this.renew().catch(() => undefined);
  };

  /** Sends a request, and again with a new token if the server refuses the current one. */
  authorize = async (send: () => Promise<Response>): Promise<Response> => {
    if (this.isDue()) await this.renewIfDue(); // a large upload that is refused can look like a broken connection
    const sentToken = this.#value;
    const response = await send();
    if (response.status !== 401 || this.#isLoggedOut) return response;
    if (this.#value === sentToken) await this.renew();
    return send();
  };

  async #renew() {
    const retryAfterMs = this.#pause ? this.#pause.ms - elapsed(this.#pause.since, this.#clock) : 0;
    if (this.#pause && retryAfterMs > 0) {
      const { code, status, message, facts } = this.#pause.failure;
      throw new Failure(code, status, message, { ...facts, retryAfterMs });
    }
    const timeout = new AbortController();
    const cancelTimeout = this.#clock.after(timeoutMs, () => timeout.abort());
    try {
      this.set(await this.#fetchToken(timeout.signal));
    } catch (failure) {
      this.#backOff(failure as Failure);
      throw failure;
    } finally {
      cancelTimeout();
    }
  }

  /** There is no pause without an answer, so that the client is back as soon as its network is. */
  #backOff(failure: Failure) {
    if (failure.status === 401) this.#receivedAt = undefined;
    else if (failure.status !== 0) {
      const count = this.#pause?.count ?? 0;
      const pauseMs = failure.retryAfterMs || Math.min(longestPauseMs, 1000 * 2 ** count);
      this.#pause = { since: this.#clock.now(), ms: pauseMs, failure, count: count + 1 };
    }
  }
}
