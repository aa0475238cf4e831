import { type Cancel, type Clock, systemClock } from "../sdk/clock";

/** Counts the work that is about to change the page: code that loads, requests, and effects that have yet to run. */
export class PendingWork {
  /** Called with false as soon as work begins, and with true once all work has ended. */
  onSettledChange?: (isSettled: boolean) => void;

  readonly #clock: Clock;
  #count = 0;
  #cancelReport?: Cancel;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns a function that ends the work. Calling it again does nothing. */
  begin(): () => void {
    if (this.#count++ === 0) {
      this.#cancelReport?.();
      this.onSettledChange?.(false);
    }
    let hasEnded = false;
    return () => {
      if (hasEnded) return;
      hasEnded = true;
      // Promise callbacks and Preact's renders run before the timer, so the work that they begin leaves no gap.
      if (--this.#count === 0) this.#cancelReport = this.#clock.after(0, () => this.onSettledChange?.(true));
    };
  }

  /** Counts a promise as work until it is fulfilled or rejected. */
  track<T>(promise: Promise<T>): Promise<T> {
    return promise.finally(this.begin());
  }

  /** A short timer that counts as work, such as the pause in typing before a search. */
  after(ms: number, run: () => void): Cancel {
    const end = this.begin();
    const cancel = this.#clock.after(ms, () => {
      end();
      run();
    });
    return () => {
      cancel();
      end();
    };
  }
}

/** The work of the page. parts/settled.ts shows it in the document. */
export const pendingWork = new PendingWork(systemClock);
