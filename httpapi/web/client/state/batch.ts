import { type Clock, elapsed } from "../sdk/clock";
import { pendingWork } from "../wire/pending-work";

/** The shortest time between two requests, in ms. */
const requestInterval = 250;
/** The first id waits this long for others, in ms. */
const gatherTime = 10;

/**
 * Returns a `load` for a Resource whose keys the page reads one by one, and that fetches up to `perRequest` of them
 * with one request. An id that is missing in the answer has the value null.
 */
export function inBatches<T>(clock: Clock, perRequest: number, fetch: (ids: string[]) => Promise<Map<string, T>>) {
  let open: { ids: Set<string>; answer: Promise<Map<string, T>> } | undefined;
  /** The next request may leave this long after a time. */
  let pause = { since: 0, ms: 0 };
  return async (id: string): Promise<T | null> => {
    if (!open || open.ids.size >= perRequest) {
      const ids = new Set<string>();
      const delay = Math.max(gatherTime, pause.ms - elapsed(pause.since, clock));
      pause = { since: clock.now(), ms: delay + requestInterval };
      const answer = pendingWork.track(new Promise<void>((due) => clock.after(delay, due))).then(() => {
        if (open?.ids === ids) open = undefined;
        return fetch([...ids]);
      });
      open = { ids, answer };
    }
    open.ids.add(id);
    return (await open.answer).get(id) ?? null;
  };
}
