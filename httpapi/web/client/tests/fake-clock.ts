import type { Cancel, Clock } from "../sdk/clock";

interface Timer {
  at: number;
  interval?: number;
  run: () => void;
}

/** A clock that moves only when the test says so. */
export class FakeClock implements Clock {
  readonly timers = new Set<Timer>();
  #now = 1_000_000;

  now = () => this.#now;
  after = (ms: number, run: () => void) => this.#add({ at: this.#now + ms, run });
  every = (ms: number, run: () => void) => this.#add({ at: this.#now + ms, interval: ms, run });

  /** Lets time pass, and runs the timers that become due, each at its time. */
  advance(ms: number) {
    const end = this.#now + ms;
    for (;;) {
      const [next] = [...this.timers].sort((a, b) => a.at - b.at);
      if (!next || next.at > end) break;
      this.#now = next.at;
      if (next.interval) next.at += next.interval;
      else this.timers.delete(next);
      next.run();
    }
    this.#now = end;
  }

  #add(timer: Timer): Cancel {
    this.timers.add(timer);
    return () => this.timers.delete(timer);
  }
}
