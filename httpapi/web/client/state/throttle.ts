/** Returns a function that makes `run` run after a delay, and at most once in each interval. Both are in ms. */
export function throttled(run: () => void, delay: number, interval: number): () => void {
  let timer = 0;
  let isDue = false;
  function runIfDue() {
    timer = isDue ? setTimeout(runIfDue, interval) : 0;
    if (!isDue) return;
    isDue = false;
    run();
  }
  return () => {
    isDue = true;
    if (!timer) timer = setTimeout(runIfDue, delay);
  };
}
