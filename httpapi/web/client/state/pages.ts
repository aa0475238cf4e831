/** One or more pages of a list. */
export interface Page<T> {
  rows: T[];
  /** The token of the next page, if there is one. */
  next?: string;
}

export type LoadPage<T> = (from?: string) => Promise<Page<T>>;

/** For a reply that is a plain array: the list goes on if the page is full. */
export function pageOf<T>(rows: T[], size: number, tokenOf: (last: T) => string): Page<T> {
  const last = rows.at(-1);
  return { rows, next: last && rows.length >= size ? tokenOf(last) : undefined };
}

/** Reads the first page, and further ones until there are at least `wanted` rows. By default it reads the whole list. */
export async function readPages<T>(load: LoadPage<T>, wanted = Number.POSITIVE_INFINITY): Promise<Page<T>> {
  let list = await load();
  while (list.next && list.rows.length < wanted) list = withPage(list, await load(list.next));
  return list;
}

/** Appends a page. */
export const withPage = <T>(list: Page<T>, { rows, next }: Page<T>): Page<T> => ({
  rows: [...list.rows, ...rows],
  next,
});
