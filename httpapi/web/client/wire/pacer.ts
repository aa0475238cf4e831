import { type Cancel, type Clock, elapsed } from "./clock";

/** The server closes a connection that sends more than 120 frames at once, or 12 a second from then on. */
const burst = 100;
const intervalMs = 90;

/** Sends the frames of a connection in order, and delays those that would exceed the server's limit. */
export class Pacer {
  readonly #clock: Clock;
  readonly #write: (text: string) => void;
  #waiting: string[] = [];
  #allowed = burst;
  #countedAt = 0;
  #cancelTimer?: Cancel;

  constructor(clock: Clock, write: (text: string) => void) {
    this.#clock = clock;
    this.#write = write;
  }

  send(text: string) {
    if (this.#waiting.push(text) === 1) this.#flush();
  }

  /** Drops the waiting frames, because their connection has ended. */
  reset() {
    this.#cancelTimer?.();
    this.#waiting = [];
    this.#allowed = burst;
  }

  #flush() {
    this.#allowed = Math.min(burst, this.#allowed + elapsed(this.#countedAt, this.#clock) / intervalMs);
    this.#countedAt = this.#clock.now();
    const due = this.#waiting.splice(0, Math.floor(this.#allowed));
    this.#allowed -= due.length;
    if (this.#waiting.length > 0) this.#cancelTimer = this.#clock.after(intervalMs, () => this.#flush());
    for (const text of due) this.#write(text);
  }
}
