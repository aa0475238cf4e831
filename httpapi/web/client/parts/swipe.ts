/** After this distance, in pixels, it is clear whether a finger moves horizontally or vertically. */
export const minSwipeDistance = 12;

/** Whether an element reacts to horizontal swipes itself: an input, a video, or anything that scrolls horizontally. */
export function usesSwipes(target: EventTarget): boolean {
  for (let element = target as Element | null; element; element = element.parentElement) {
    if (element.matches("input, textarea, video, [role=slider]")) return true;
    if (element.scrollWidth > element.clientWidth + 1 && /auto|scroll/.test(getComputedStyle(element).overflowX))
      return true;
  }
  return false;
}
