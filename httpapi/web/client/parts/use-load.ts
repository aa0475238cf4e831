import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Operations } from "../sdk/types";
import { loadable } from "../state/loader";
import type { Loadable, Subject } from "../state/resource";
import { read } from "../wire/connection";
import { pendingWork } from "../wire/pending-work";

/**
 * A Loadable that only one component needs. It loads again when the key changes, and keeps the value of the previous
 * key until then, so that a list doesn't flicker while the user types.
 */
export function useLoad<T>(subject: Subject, key: string, load: () => Promise<T>): Loadable<T> {
  const latest = useRef(load);
  latest.current = load;
  const [own] = useState(() => loadable({ subject, load: () => latest.current() }));
  useMemo(() => own.retry(), [key]);
  useLayoutEffect(() => () => own.dispose(), []);
  return own;
}

/** The same for a function that stores what it loads elsewhere. */
export function useLoadEffect(subject: Subject, key: string, load: () => Promise<unknown>) {
  useLoad(subject, key, load).value; // reading it starts the load
}

/** The same for the answer to one request. */
export const useRead = <K extends keyof Operations>(subject: Subject, op: K, payload: Operations[K]["in"]) =>
  useLoad(subject, op + JSON.stringify(payload), () => read(op, payload));

/** Returns a value only after it has not changed for a moment. So the client does not search after every key. */
export function useDebounced(value: string, delay = 250): string {
  const [debounced, setDebounced] = useState(value);
  useEffect(
    () => (value === debounced ? undefined : pendingWork.after(delay, () => setDebounced(value))),
    [value, debounced, delay],
  );
  return debounced;
}
