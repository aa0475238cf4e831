import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { loadable } from "../state/loader";
import type { Loadable, Subject } from "../state/resource";
import { read } from "../wire/connection";
import type { Operations } from "../wire/types";
import { toastFailure } from "./toast";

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

interface Page<T> {
  rows: T[];
  /** The token of the next page, if there is one. */
  next?: string;
}

/** Loads a list page by page. When the key changes, it starts again with the first page. */
export function usePages<T>(subject: Subject, key: string, load: (from?: string) => Promise<Page<T>>) {
  const source = useLoad(subject, key, () => load());
  const shown = source.value;
  const append = ({ rows, next }: Page<T>) => {
    if (shown && source.isCurrent && source.peek() === shown) source.set({ rows: [...shown.rows, ...rows], next });
  };
  return {
    source,
    rows: shown?.rows,
    /** Loads the next page; undefined if there is none. */
    more: shown?.next ? () => load(shown.next).then(append, toastFailure) : undefined,
    /** Replaces each row by what the function returns; undefined removes it. */
    change: (next: (row: T) => T | undefined) =>
      source.change((page) => ({ ...page, rows: page.rows.map(next).filter((row) => row !== undefined) })),
  };
}

/** Returns a value only after it has not changed for a moment. So the client does not search after every key. */
export function useSettled(value: string, delay = 250): string {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(setSettled, delay, value);
    return () => clearTimeout(timer);
  }, [value, delay]);
  return settled;
}
