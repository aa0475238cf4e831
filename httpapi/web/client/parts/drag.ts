import * as css from "./drag.module.css";

/** A place where a dragged row can be dropped: at the upper or lower edge of an element. */
export interface Slot<T> {
  element: Element;
  edge: "top" | "bottom";
  value: T;
}

export interface Drag<T> {
  row: Element;
  /** The slots to choose from while the pointer is at a height of the window. The nearest one is marked. */
  slotsAt: (y: number) => Slot<T>[];
  drop: (value: T) => void;
}

/** A pointer that moves farther than this, in pixels, is not clicking. */
const minDistance = 6;
/** Outside of a handle, a finger must rest this long before it drags, in ms. Otherwise it scrolls. */
const holdMs = 300;
/** The list scrolls while the pointer is this close to its upper or lower end, in pixels. */
const scrollZone = 40;

/**
 * Lets the user drag the rows of a list. `dragOf` says what a press on an element drags. Elements with the attribute
 * data-handle need `touch-action: none`. Returns a function that ends this.
 */
export function followDrags<T>(list: HTMLElement, dragOf: (target: Element) => Drag<T> | undefined): () => void {
  const stop = new AbortController();
  const { signal } = stop;
  let current: { isHeld: boolean } | undefined;
  const handlePress = (event: PointerEvent) => {
    const drag = event.button === 0 && event.isPrimary && dragOf(event.target as Element);
    current = drag ? followPress(event, drag, signal) : undefined;
  };
  // Safari lets only a listener that was there before the touch prevent scrolling.
  const keepTouch = (event: TouchEvent) => {
    if (!current?.isHeld) return;
    if (event.cancelable) event.preventDefault();
    event.stopPropagation(); // the drawer would follow the finger
  };
  list.addEventListener("pointerdown", handlePress, { signal });
  list.addEventListener("touchmove", keepTouch, { signal, passive: false });
  list.addEventListener("dragstart", (event) => current && event.preventDefault(), { signal }); // of a link
  list.toggleAttribute("data-draggable", true);
  signal.addEventListener("abort", () => list.removeAttribute("data-draggable"));
  return () => stop.abort();
}

/** Follows a pointer until it is released. Escape cancels the drag. */
function followPress<T>(start: PointerEvent, { row, slotsAt, drop }: Drag<T>, listEnded: AbortSignal) {
  const stop = new AbortController();
  const options = { signal: stop.signal, capture: true };
  const press = { isHeld: start.pointerType === "mouse" || !!(start.target as Element).closest("[data-handle]") };
  const holdTimer = setTimeout(() => {
    press.isHeld = true;
  }, holdMs);
  const scroller = scrollerOf(row);
  let y = start.clientY;
  let slot: Slot<T> | undefined;
  let frame = 0; // 0 until the drag begins

  const mark = (next?: Slot<T>) => {
    slot?.element.removeAttribute("data-drop");
    next?.element.setAttribute("data-drop", next.edge);
    slot = next;
  };
  const scroll = () => {
    const { top, bottom } = scroller.getBoundingClientRect();
    const overshoot = Math.min(0, y - top - scrollZone) + Math.max(0, y - bottom + scrollZone);
    if (overshoot) {
      scroller.scrollBy(0, overshoot / 4);
      mark(nearest(slotsAt(y), y));
    }
    frame = requestAnimationFrame(scroll);
  };
  const end = () => {
    stop.abort();
    clearTimeout(holdTimer);
    cancelAnimationFrame(frame);
    mark(undefined);
    row.removeAttribute("data-dragged");
    document.body.classList.remove(css.dragging);
    press.isHeld = false;
  };
  const handleMove = (event: PointerEvent) => {
    if (event.pointerId !== start.pointerId) return;
    y = event.clientY;
    if (!frame) {
      if (Math.hypot(event.clientX - start.clientX, y - start.clientY) < minDistance) return;
      if (!press.isHeld) return end();
      document.querySelector<HTMLElement>("[role=menu]:popover-open")?.hidePopover(); // of a long press
      row.setAttribute("data-dragged", "");
      document.body.classList.add(css.dragging);
      frame = requestAnimationFrame(scroll);
    }
    mark(nearest(slotsAt(y), y));
  };
  const handleRelease = () => {
    const chosen = slot;
    if (frame) swallowClick();
    end();
    if (chosen) drop(chosen.value);
  };
  const handleKey = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || !frame) return;
    event.preventDefault();
    event.stopPropagation();
    end();
  };
  addEventListener("pointermove", handleMove, options);
  addEventListener("pointerup", handleRelease, options);
  addEventListener("pointercancel", end, options);
  addEventListener("keydown", handleKey, options);
  listEnded.addEventListener("abort", end, options);
  return press;
}

function nearest<T>(slots: Slot<T>[], y: number): Slot<T> | undefined {
  const distances = slots.map(({ element, edge }) => Math.abs(element.getBoundingClientRect()[edge] - y));
  return slots[distances.indexOf(Math.min(...distances))];
}

function scrollerOf(row: Element): Element {
  for (let element = row.parentElement; element; element = element.parentElement)
    if (/auto|scroll/.test(getComputedStyle(element).overflowY)) return element;
  return document.documentElement;
}

/** A mouse button that is released over the row where it was pressed would also click it. */
function swallowClick() {
  const swallow = (event: Event) => {
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("click", swallow, true);
  setTimeout(() => removeEventListener("click", swallow, true));
}
