import { onNextFrame } from "../parts/settled";
import { combinationOf, overlays, textFields } from "../state/key";
import { isChatCovered } from "../state/panel";

/** The text box that belongs to an element: the one in its panel, or else the one that is in view. */
export const textBoxFor = (element?: Element) =>
  (isChatCovered() ? document.querySelector("main aside") : element?.closest("aside"))?.querySelector<HTMLElement>(
    "form textarea",
  ) ?? document.querySelector<HTMLElement>("main form textarea");

/** Focuses the text box that belongs to an element. Not on touch screens, where this would open the keyboard. */
export function focusTextBoxNow(element?: Element) {
  if (!matchMedia("(pointer: coarse)").matches) textBoxFor(element)?.focus();
}

/** Focuses the text box once the conversation is rendered, and a closing dialog has returned the focus. */
export function focusTextBox() {
  onNextFrame(() => onNextFrame(() => focusTextBoxNow()));
}

/**
 * When the user types or pastes while no field has the focus, the text box gets the focus. Returns a function that ends
 * this.
 */
export function writeFromAnywhere() {
  const handleKey = (event: KeyboardEvent) => {
    const element = event.target as Element;
    const combination = combinationOf(event);
    const isCharacter = /^(\S|Dead)$/u.test(event.key) && !/Ctrl|Meta/.test(combination);
    if (!(isCharacter || combination === "Ctrl+V") || event.defaultPrevented) return;
    if (!element.closest(`${textFields}, [role=slider]`) && !document.querySelector(overlays))
      textBoxFor(element)?.focus();
  };
  addEventListener("keydown", handleKey);
  return () => removeEventListener("keydown", handleKey);
}
