import { focusTextBoxNow } from "../composer/focus";
import { onNextFrame } from "../parts/settled";
import { textFields } from "../state/key";

/** Menus and dialogs return the focus, but a message can be gone by then. */
const isInOverlay = (element: Element | null) => !!element?.closest("dialog, [role=menu]");

/**
 * Messages and files can disappear under the keyboard's focus. It then moves to the same message in a new list, to a
 * neighbor, or to the text box. Returns a function that ends this.
 */
export function keepFocusInChat(): () => void {
  let observer: MutationObserver | undefined;
  const handleFocus = ({ target }: FocusEvent) => {
    const focused = target as Element;
    const region = focused.closest("[data-messages], [data-composer]");
    if (!region && isInOverlay(focused)) return;
    observer?.disconnect();
    if (!region || !focused.matches(":focus-visible") || focused.matches(textFields)) return;
    const rows = [...region.querySelectorAll<HTMLElement>("[data-message]")];
    const index = rows.findIndex((row) => row.contains(focused));
    const ids = index < 0 ? [] : [index, index + 1, index - 1].flatMap((i) => rows[i]?.dataset.message ?? []);
    observer = new MutationObserver(() => {
      if (focused.isConnected || isInOverlay(document.activeElement)) return;
      observer?.disconnect();
      onNextFrame(() => document.activeElement === document.body && refocus(region, ids));
    });
    observer.observe(document.body, { subtree: true, childList: true });
  };
  document.addEventListener("focusin", handleFocus, true);
  return () => {
    observer?.disconnect();
    document.removeEventListener("focusin", handleFocus, true);
  };
}

function refocus(region: Element, messageIds: string[]) {
  const root = region.isConnected ? region : document;
  const [row] = messageIds.flatMap((id) => root.querySelector<HTMLElement>(`[data-message="${id}"]`) ?? []);
  if (row) row.focus({ preventScroll: true });
  else focusTextBoxNow(region.isConnected ? region : undefined);
}
