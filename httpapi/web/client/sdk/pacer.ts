import { type Cancel, type Clock, elapsed } from "./clock.js";

/** The share of the limit that the client uses. The rest is for frames that the network delays and delivers together. */
const share = 0.85;

/** Sends the frames of a connection in order, and delays those that would exceed the server's limit. */
export class Pacer {
  readonly #clock: Clock;
  readonly #write: (text: string) => void;
  #waiting: string[] = [];
  #burst = Infinity;
  #intervalMs = 1;
  #allowed = Infinity;
  #countedAt = 0;
  #cancelTimer?: Cancel;

  constructor(clock: Clock, write: (text: string) => void) {
    this.#clock = clock;
    this.#write = write;
  }

  /** The server closes a connection that sends more frames than this, at once or in each window from then on. */
  setLimit(frames: number, windowMs: number) {
    this.#burst = frames * share;
    this.#intervalMs = windowMs / this.#burst;
  }

  send(text: string) {
    if (this.#waiting.push(text) === 1) this.#flush();
  }

  /** Drops the waiting frames, because their connection has ended. */
  reset() {
    this.#cancelTimer?.();
    this.#waiting = [];
    this.#allowed = this.#burst;
  }

  #flush() {
    this.#allowed = Math.min(this.#burst, this.#allowed + elapsed(this.#countedAt, this.#clock) / this.#intervalMs);
    this.#countedAt = this.#clock.now();
    const due = this.#waiting.splice(0, Math.floor(this.#allowed));
    this.#allowed -= due.length;
    if (this.#waiting.length > 0) this.#cancelTimer = this.#clock.after(this.#intervalMs, () => this.#flush());
    for (const text of due) this.#write(text);
  }
}
