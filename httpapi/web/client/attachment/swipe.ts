import { useRef } from "preact/hooks";
import { direction } from "../parts/direction";

/** A finger has to move this far, in pixels. */
const minDistance = 48;

/** 1 for a swipe to the left, -1 for one to the right, 0 for any other movement. */
const swipeStep = (right: number, down: number) =>
  Math.abs(right) >= minDistance && Math.abs(right) > Math.abs(down) ? -Math.sign(right) : 0;

/** Returns the props of an element whose child follows a finger sideways. */
export function useSwipe(onSwipe: (step: number) => void) {
  const start = useRef<Touch | undefined>(undefined);
  const moveChild = ({ currentTarget }: TouchEvent, pixels: number) =>
    (currentTarget as HTMLElement).style.setProperty("--swiped", `${pixels}px`);
  const cancel = (event: TouchEvent) => {
    start.current = undefined;
    moveChild(event, 0);
  };
  return {
    onTouchStart(event: TouchEvent) {
      cancel(event);
      // Two fingers zoom the page, and after that one finger pans it.
      if (event.touches.length === 1 && (visualViewport?.scale ?? 1) < 1.01) start.current = event.touches[0];
    },
    onTouchMove(event: TouchEvent) {
      const [touch] = event.touches;
      if (start.current && touch) moveChild(event, touch.clientX - start.current.clientX);
    },
    onTouchEnd(event: TouchEvent) {
      const from = start.current;
      const [to] = event.changedTouches;
      cancel(event);
      const step = from && to && swipeStep(to.clientX - from.clientX, to.clientY - from.clientY);
      if (step) onSwipe(step * direction());
    },
    onTouchCancel: cancel,
  };
}
