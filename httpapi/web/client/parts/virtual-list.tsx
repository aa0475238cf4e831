import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { onKeys } from "../state/key";
import * as css from "./virtual-list.module.css";

interface Props {
  count: number;
  /** Renders the row at an index. The row needs a key of its own. */
  children: (index: number) => ComponentChildren;
  label: string;
  /** Called with the indexes of the rendered rows whenever they change. `to` is the first index after them. */
  onRange?: (from: number, to: number) => void;
}

/**
 * The list renders this many rows more than are visible, above and below, so that none are missing while the user
 * scrolls.
 */
const extraRows = 8;

/** A list of any length that renders only the visible rows. Each row is as high as `--row` in its styles. */
export function VirtualList({ count, children, label, onRange }: Props) {
  const scroller = useRef<HTMLDivElement>(null);
  const [{ from, to, height }, setRange] = useState({ from: 0, to: 0, height: 0 });
  const updateRange = () => {
    const view = scroller.current;
    if (!view) return;
    const rowHeight = Number.parseInt(getComputedStyle(view).getPropertyValue("--row"), 10);
    const first = Math.floor(view.scrollTop / rowHeight / extraRows) * extraRows;
    const last = Math.ceil((view.scrollTop + view.clientHeight) / rowHeight / extraRows) * extraRows;
    const next = { from: Math.max(0, first - extraRows), to: last + extraRows, height: rowHeight };
    setRange((now) => (now.from === next.from && now.to === next.to && now.height === rowHeight ? now : next));
  };
  useLayoutEffect(() => {
    const observer = new ResizeObserver(updateRange);
    if (scroller.current) observer.observe(scroller.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (height > 0) onRange?.(from, Math.min(to, count));
  }, [from, to, height, count]);
  const indexes = Array.from({ length: Math.max(0, Math.min(to, count) - from) }, (_, i) => from + i);
  return (
    <div ref={scroller} class={css.scroller} onScroll={updateRange}>
      <ul
        class={css.rows}
        aria-label={label}
        onKeyDown={onKeys({ ArrowDown: moveFocus(1), ArrowUp: moveFocus(-1) })}
        style={{ height: `${count * height}px`, paddingTop: `${Math.min(from, count) * height}px` }}
      >
        {indexes.map(children)}
      </ul>
    </div>
  );
}

/** Arrow keys move the focus from row to row, and the list scrolls with it. */
const moveFocus = (step: number) => (event: KeyboardEvent) => {
  const rows = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>("li button")];
  rows[rows.indexOf(document.activeElement as HTMLElement) + step]?.focus();
};
