import { phase } from "../state/me";
import { onNextFrame } from "./settled";

/** The elements that the tab key reaches. */
export const tabStops = (root: ParentNode) =>
  [...root.querySelectorAll<HTMLElement>("a[href], button, input, textarea, select, [tabindex]")].filter(
    (element) => element.tabIndex >= 0 && !element.matches(":disabled") && element.checkVisibility(),
  );

/** Focuses an element that is no control, so that screen readers and the tab key continue there. */
export function focusLandmark(element: HTMLElement | null) {
  if (element && !element.hasAttribute("tabindex")) {
    element.tabIndex = -1; // only for now, or a click on it would take the focus too
    element.addEventListener("blur", () => element.removeAttribute("tabindex"), { once: true });
  }
  element?.focus({ preventScroll: true });
}

export const focusMain = () =>
  focusLandmark(document.querySelector<HTMLElement>("main > header h1") ?? document.querySelector("main"));

/** Whether no control has the focus. */
export const isFocusFree = () => !!document.activeElement?.matches("body, main, h1");

/** Call it when a screen has replaced another. It gets the focus, unless one of its fields takes it first. */
export function focusNewScreen() {
  onNextFrame(() => phase.peek() === "in" && isFocusFree() && focusMain());
}
