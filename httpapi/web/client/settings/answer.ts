import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { read } from "../wire/connection";
import type { Operations } from "../wire/types";

/** Sends a request that has no effect when a component is shown. `ask` sends it again. */
export function useAnswer<K extends keyof Operations>(op: K, payload: Operations[K]["in"]) {
  const [answer, setAnswer] = useState<Operations[K]["out"]>();
  const [failure, setFailure] = useState<unknown>();
  const json = JSON.stringify(payload); // `payload` is a new object at each call, but its JSON stays the same
  const ask = useCallback(async () => {
    try {
      setAnswer(await read(op, JSON.parse(json)));
      setFailure(undefined);
    } catch (reason) {
      setFailure(reason);
    }
  }, [op, json]);
  useEffect(() => void ask(), [ask]);
  return { answer, failure, ask };
}

interface Page<T> {
  rows: T[];
  /** The token of the next page, if there is one. */
  next?: string;
}

/** Loads a list page by page. When the key changes, it starts again with the first page. */
export function usePages<T>(key: string, load: (from?: string) => Promise<Page<T>>) {
  const [page, setPage] = useState<Page<T>>();
  const [failure, setFailure] = useState<unknown>();
  const lastRequest = useRef(0);
  const fetch = async (before: T[], from?: string) => {
    const request = ++lastRequest.current; // the answer to an older request is ignored
    try {
      const { rows, next } = await load(from);
      if (request !== lastRequest.current) return;
      setPage({ rows: [...before, ...rows], next });
      setFailure(undefined);
    } catch (reason) {
      if (request === lastRequest.current) setFailure(reason);
    }
  };
  useEffect(() => void fetch([]), [key]);
  return {
    rows: page?.rows,
    failure,
    /** Loads the next page; undefined if there is none. */
    more: page?.next ? () => fetch(page.rows, page.next) : undefined,
    reload: () => fetch([]),
    /** Replaces each row by what the function returns; undefined removes it. */
    change: (next: (row: T) => T | undefined) =>
      page && setPage({ ...page, rows: page.rows.map(next).filter((row) => row !== undefined) }),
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
