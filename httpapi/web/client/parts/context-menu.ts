/** A finger that rests this long, in ms, and moves at most this far, in pixels, opens a menu. */
const longPressMs = 500;
const maxDistance = 10;

/** The finger that is on an element with a menu. */
let press: { start: PointerEvent; timer: number; hasOpened?: true } | undefined;

function endPress() {
  clearTimeout(press?.timer);
  press = undefined;
}

/** An anchor for a menu or a card at a position on the screen. */
export const anchorAt = (x: number, y: number) => ({ getBoundingClientRect: () => new DOMRect(x, y) }) as Element;

const isTextField = (element: Element) => element.matches("input, textarea");

/**
 * Returns the props of an element whose menu opens by a right click, the keyboard's menu key, or a long press. Of
 * nested elements, the inner one opens its menu.
 */
export function contextMenu(
  open: (anchor: Element, target: Element) => unknown,
  keepsBrowserMenu: (target: Element) => boolean = () => false,
) {
  // Android reports a long press as a right click as well. iOS doesn't.
  const openOnce = ({ clientX, clientY, target }: MouseEvent) => {
    if (press?.hasOpened) return;
    if (press) {
      press.hasOpened = true;
      // Lifting the finger must not click on the element, or on the menu that is under it by then.
      const preventClick = (event: Event) => event.cancelable && event.preventDefault();
      target?.addEventListener("touchend", preventClick, { once: true });
    }
    open(anchorAt(clientX, clientY), target as Element);
  };
  return {
    "data-context-menu": true,
    onContextMenu(event: MouseEvent) {
      const target = event.target as Element;
      const wantsBrowserMenu = event.shiftKey && event.button === 2; // not Shift+F10, which is the menu key
      if (event.defaultPrevented || wantsBrowserMenu || isTextField(target) || keepsBrowserMenu(target)) return;
      event.preventDefault();
      openOnce(event);
    },
    onPointerDown(event: PointerEvent) {
      if (press?.start === event) return;
      endPress();
      if (event.pointerType === "touch" && event.isPrimary && !isTextField(event.target as Element))
        press = { start: event, timer: setTimeout(openOnce, longPressMs, event) };
    },
  };
}

// These listen on the window, because the element may disappear while the finger is on it.
addEventListener("pointerup", endPress);
addEventListener("pointercancel", endPress);
addEventListener("pointermove", ({ clientX, clientY }) => {
  if (press && Math.hypot(clientX - press.start.clientX, clientY - press.start.clientY) > maxDistance) endPress();
});
