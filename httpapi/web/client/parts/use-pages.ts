import { useMemo } from "preact/hooks";
import { type LoadPage, type Page, readPages, withPage } from "../state/pages";
import type { Loadable, Subject } from "../state/resource";
import { toastFailure } from "./toast";
import { useLoad } from "./use-load";

/** Loads a list page by page. A reload keeps its length, and a new key starts again with the first page. */
export function usePages<T>(subject: Subject, key: string, load: LoadPage<T>) {
  const shown = useMemo(() => ({ length: 0 }), [key]);
  const list = paged(
    useLoad(subject, key, () => readPages(load, shown.length)),
    load,
  );
  if (list.source.isCurrent) shown.length = list.rows?.length ?? 0;
  return list;
}

/** What a component needs of a list in pages. Use it directly for a list that several components share. */
export function paged<T>(source: Loadable<Page<T>>, load: LoadPage<T>) {
  const shown = source.value;
  const loadMore = async () => {
    const before = await source.settled();
    if (!before?.next) return;
    const page = await load(before.next);
    if (source.isCurrent && source.peek() === before) source.set(withPage(before, page));
  };
  return {
    source,
    rows: shown?.rows,
    /** Loads the next page; undefined if there is none. */
    more: shown?.next ? () => loadMore().catch(toastFailure) : undefined,
    /** Replaces each row by what the function returns; undefined removes it. */
    change: (next: (row: T) => T | undefined) =>
      source.change((page) => ({ ...page, rows: page.rows.map(next).filter((row) => row !== undefined) })),
  };
}
