import { onKeys, overlays } from "../state/key";
import * as button from "./button.module.css";
import { direction } from "./direction";

/**
 * Makes a list of links and buttons one stop for the tab key, in which the arrow keys move. The tab key also reaches the
 * icon buttons in the row of that stop. Returns a function that ends this, so it can be the list's `ref`.
 * In a grid of several columns, all four arrows move.
 */
export function followArrowKeys(list: HTMLElement | null, columns = 1) {
  if (!list) return undefined;
  const controls = () => [...list.querySelectorAll<HTMLElement>("a[href], button:enabled")].filter(isOwn);
  const isOwn = (control: Element) => !list.contains(control.closest(overlays));
  const isItem = (control: Element) => !control.classList.contains(button.iconButton);
  const rowOf = (control?: Element | null) => control?.closest("li, h3") ?? control;
  let stop: HTMLElement | undefined;

  const update = () => {
    const all = controls();
    const items = all.filter(isItem);
    const focused = document.activeElement;
    stop =
      items.find((item) => item === focused) ??
      items.find((item) => rowOf(item) === rowOf(focused)) ??
      items.find((item) => item.matches("[aria-current=page], [aria-current=true]")) ??
      items[0];
    for (const control of all) {
      const tabIndex = (isItem(control) ? control === stop : rowOf(control) === rowOf(stop)) ? 0 : -1;
      if (control.tabIndex !== tabIndex) control.tabIndex = tabIndex;
    }
  };
  const move = (to: (index: number, count: number) => number) => () => {
    const items = controls().filter((control) => isItem(control) && control.checkVisibility());
    items.at(to(stop ? items.indexOf(stop) : 0, items.length) % items.length)?.focus();
  };
  const isGrid = columns > 1;
  // Only a list wraps around.
  const step = (by: number) =>
    move((index, count) => (isGrid ? Math.max(0, Math.min(index + by, count - 1)) : index + by));
  const handleKey = onKeys({
    ArrowDown: step(columns),
    ArrowUp: step(-columns),
    ArrowRight: isGrid && step(direction()),
    ArrowLeft: isGrid && step(-direction()),
    Home: move(() => 0),
    End: move(() => -1),
  });

  const observer = new MutationObserver(update);
  observer.observe(list, { subtree: true, childList: true, attributeFilter: ["aria-current"] });
  list.addEventListener("focusin", update);
  list.addEventListener("keydown", handleKey);
  update();
  return () => {
    observer.disconnect();
    list.removeEventListener("focusin", update);
    list.removeEventListener("keydown", handleKey);
  };
}
