import { GripVertical } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { onKeys } from "../state/key";
import { text } from "../text";
import { IconButton } from "./button";
import { followDrags, type Slot } from "./drag";
import * as css from "./sortable.module.css";

interface Props<T> {
  label: string;
  items: readonly T[];
  /** Called when the user moves an item. `to` is its new index. */
  onMove: (item: T, to: number) => void;
  /** Renders the row of an item. It must show `handle` at its start. */
  children: (item: T, handle: ComponentChildren) => ComponentChildren;
}

/** A list that the user can sort, by dragging the handles of the rows or by pressing the arrow keys on a handle. */
export function Sortable<T extends { id: string; name: string }>({ label, items, onMove, children }: Props<T>) {
  const list = useRef<HTMLUListElement>(null);
  const [movedId, setMovedId] = useState<string>();
  useEffect(() => {
    // When a row moves in the DOM, its handle loses the focus.
    if (movedId) list.current?.querySelector<HTMLElement>(`[data-item="${movedId}"] button`)?.focus();
  }, [movedId, items]);

  const drop = useRef<(id: string | undefined, to: number) => void>(null);
  drop.current = (id, to) => {
    const item = items.find((item) => item.id === id);
    setMovedId(undefined);
    if (item && item !== items[to]) onMove(item, to);
  };
  useEffect(() => {
    if (!list.current) return;
    return followDrags<number>(list.current, (target) => {
      const row = target.closest("[data-handle]")?.closest("li");
      return row
        ? { row, slotsAt: () => slotsFor(row), drop: (to) => drop.current?.(row.dataset.item, to) }
        : undefined;
    });
  }, []);

  const moveTo = (item: T, to: number) => () => {
    if (to < 0 || to >= items.length) return;
    setMovedId(item.id);
    onMove(item, to);
  };
  const movedIndex = items.findIndex(({ id }) => id === movedId);
  return (
    <>
      <ul ref={list} class={css.list} aria-label={label}>
        {items.map((item, i) => (
          <li key={item.id} data-item={item.id}>
            {children(
              item,
              <IconButton
                icon={GripVertical}
                class={css.handle}
                label={text.common.move(item.name)}
                data-handle
                onKeyDown={onKeys({ ArrowUp: moveTo(item, i - 1), ArrowDown: moveTo(item, i + 1) })}
              />,
            )}
          </li>
        ))}
      </ul>
      <p class="hidden" aria-live="polite">
        {movedIndex >= 0 && text.common.position({ position: movedIndex + 1, total: items.length })}
      </p>
    </>
  );
}

/** The places for a row, each with the index that the row gets there. */
function slotsFor(row: Element): Slot<number>[] {
  const rows = [...(row.parentElement?.children ?? [])];
  const others = rows.filter((other) => other !== row);
  return [
    ...others.map((element, value): Slot<number> => ({ element, edge: "top", value })),
    { element: rows.at(-1) ?? row, edge: "bottom", value: others.length },
  ];
}
