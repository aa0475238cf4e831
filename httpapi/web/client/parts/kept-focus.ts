import { useLayoutEffect, useRef } from "preact/hooks";

/**
 * Keeps the focus in a list when the control with the focus disappears, such as the button that removes a row. The
 * control that is now at the same place gets the focus.
 */
export function useKeptFocus<T extends HTMLElement>() {
  const list = useRef<T>(null);
  const lastFocused = useRef<{ control: HTMLElement; index: number }>(null);
  const controls = () => [...(list.current?.querySelectorAll<HTMLElement>("a, button, input, select, textarea") ?? [])];
  useLayoutEffect(() => {
    if (!lastFocused.current || lastFocused.current.control.isConnected || document.activeElement !== document.body)
      return;
    const remaining = controls();
    remaining[Math.min(lastFocused.current.index, remaining.length - 1)]?.focus();
  });
  const onFocusIn = (event: FocusEvent) => {
    const control = event.target as HTMLElement;
    lastFocused.current = { control, index: controls().indexOf(control) };
  };
  return { ref: list, onFocusIn };
}

/** Gives the focus to an element if no other has it, as after it has moved in the page. */
export const refocus = (selector: string) =>
  requestAnimationFrame(
    () => document.activeElement === document.body && document.querySelector<HTMLElement>(selector)?.focus(),
  );
