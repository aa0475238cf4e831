import { Search } from "lucide";
import type { ComponentChildren } from "preact";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { type Failing, LoadError } from "../parts/load-error";
import { text } from "../text";
import * as css from "./table.module.css";

interface Props<T> {
  rows: T[] | undefined;
  /** What loads the rows. */
  source: Failing;
  /** Loads the next page, if there is one. */
  more?: () => void;
  /** The text for an empty table. */
  none: string;
  /** The names of the columns. */
  head?: ComponentChildren;
  children: (row: T) => ComponentChildren;
}

/** A table that loads page by page. It also shows when it is empty, loading or has failed. */
export const Table = <T,>({ rows, source, more, none, head, children }: Props<T>) => (
  <div class={css.table}>
    {head}
    {rows?.map(children)}
    {rows?.length === 0 && <p class={css.none}>{none}</p>}
    <LoadError of={source} />
    {!rows && !source.failure && <p class={css.none}>{text.common.loading}</p>}
    {more && (
      <Button kind="quiet" wide onClick={more}>
        {text.common.more}
      </Button>
    )}
  </div>
);

/** A search field above a table. */
export const SearchBox = ({
  label,
  value,
  onInput,
}: {
  label: string;
  value: string;
  onInput: (value: string) => void;
}) => (
  <label class={css.search}>
    <Icon of={Search} />
    <input
      dir="auto"
      type="search"
      aria-label={label}
      placeholder={label}
      value={value}
      onInput={(event) => onInput(event.currentTarget.value)}
    />
  </label>
);

/** The header of a page about the server: its title, an optional note, and buttons. */
export const PageHead = ({ title, note, children }: { title: string; note?: string; children?: ComponentChildren }) => (
  <header class={css.pageHead}>
    <div>
      <h1>{title}</h1>
      {note && <p>{note}</p>}
    </div>
    {children}
  </header>
);
