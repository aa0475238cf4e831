/** Cancels a timer. It does nothing if the timer has already run. */
export type Cancel = () => void;

/** The time and timers, which tests replace. */
export interface Clock {
  /** The time in ms since 1970. */
  now(): number;
  after(ms: number, run: () => void): Cancel;
  every(ms: number, run: () => void): Cancel;
}

export const systemClock: Clock = {
  now: () => Date.now(),
  after(ms, run) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
  every(ms, run) {
    const timer = setInterval(run, ms);
    return () => clearInterval(timer);
  },
};

/** The ms since a time. If the clock was set back, nobody knows, and whatever waits should stop waiting. */
export function elapsed(since: number, clock = systemClock): number {
  const ms = clock.now() - since;
  return ms < 0 ? Infinity : ms;
}
