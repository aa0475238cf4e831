import type { Subject } from "../state/resource";
import { toastFailure } from "./toast";
import { useLoad } from "./use-load";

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
