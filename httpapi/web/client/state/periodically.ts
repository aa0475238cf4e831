/**
 * Calls a function again and again while the page is visible, each time `pause` ms after it has finished. `now` calls it
 * earlier.
 */
export function periodically(ask: () => Promise<unknown>, pause: number): { now: () => void; stop: () => void } {
  let stopped = false;
  let asking = false;
  let timer = 0;
  const now = async () => {
    clearTimeout(timer);
    if (stopped || asking || document.hidden) return;
    asking = true;
    await ask();
    asking = false;
    timer = setTimeout(now, pause);
  };
  const stop = () => {
    stopped = true;
    clearTimeout(timer);
    document.removeEventListener("visibilitychange", now);
  };
  document.addEventListener("visibilitychange", now);
  void now();
  return { now, stop };
}
