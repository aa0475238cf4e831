import { direction } from "../parts/direction";
import { minSwipeDistance, usesSwipes } from "../parts/swipe";
import { drawer } from "../state/panel";

/** A faster swipe, in pixels per ms, opens or closes the drawer even if it is short. */
const fastSwipe = 0.4;

/** Lets the user open and close the drawer by swiping. Returns a function that ends this. */
export function followSwipes(dialog: HTMLDialogElement): () => void {
  /** Where the finger has touched the screen; undefined while no swipe is possible. */
  let origin: Touch | undefined;
  let isDragging = false;
  /** How far the finger has moved in the reading direction, in pixels. */
  let moved = 0;
  let dragStartedAt = 0;

  const handleStart = (event: TouchEvent) => {
    const touch = event.touches[0];
    const openDialog = document.querySelector("dialog[open], :popover-open");
    const canSwipe =
      event.touches.length === 1 && touch && (!openDialog || openDialog === dialog) && !usesSwipes(touch.target);
    origin = canSwipe ? touch : undefined;
    isDragging = false;
  };
  const handleMove = (event: TouchEvent) => {
    const touch = event.touches[0];
    if (!origin || !touch) return;
    moved = (touch.clientX - origin.clientX) * direction();
    if (!isDragging) {
      const movedVertically = Math.abs(touch.clientY - origin.clientY);
      if (Math.abs(moved) < minSwipeDistance && movedVertically < minSwipeDistance) return;
      const isTowardsOtherState = dialog.open ? moved < 0 : moved > 0;
      if (!isTowardsOtherState || movedVertically > Math.abs(moved)) {
        origin = undefined;
        return;
      }
      isDragging = true;
      dragStartedAt = event.timeStamp;
      if (!dialog.open) {
        dialog.showModal();
        moved -= minSwipeDistance;
      }
      dialog.style.transition = "none"; // the drawer follows the finger without a delay
    }
    const offset = drawer.peek() ? moved : moved - dialog.offsetWidth;
    dialog.style.translate = `${Math.min(0, offset) * direction()}px 0`;
  };
  const handleEnd = (event: TouchEvent) => {
    if (!isDragging) return;
    isDragging = false;
    dialog.style.transition = dialog.style.translate = "";
    const isFast = Math.abs(moved) / Math.max(1, event.timeStamp - dragStartedAt) > fastSwipe;
    const isComplete = isFast || Math.abs(moved) > dialog.offsetWidth / 2;
    if (isComplete) drawer.value = !drawer.peek();
    if (!drawer.peek()) dialog.close();
  };

  document.addEventListener("touchstart", handleStart, { passive: true });
  document.addEventListener("touchmove", handleMove, { passive: true });
  document.addEventListener("touchend", handleEnd);
  document.addEventListener("touchcancel", handleEnd);
  return () => {
    document.removeEventListener("touchstart", handleStart);
    document.removeEventListener("touchmove", handleMove);
    document.removeEventListener("touchend", handleEnd);
    document.removeEventListener("touchcancel", handleEnd);
  };
}
