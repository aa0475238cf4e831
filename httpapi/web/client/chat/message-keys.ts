import type { RefObject } from "preact";
import { useRef } from "preact/hooks";
import { shownMessage } from "../state/thread";
import type { MessageWindow } from "../state/window";
import { actionsFor } from "./message-action";
import { messageAround, openMenu, showToolbar } from "./message-tools";

/** In these elements the keys type text. They do not move between messages. */
const textFields = "input, textarea, select";

/** A finger that stays this long on a message opens its menu, in ms. */
const longPress = 500;

const isTouch = (event: PointerEvent) => event.pointerType === "touch";

/**
 * Returns the event handlers for keys, right clicks and long presses in a list of messages. The tab key reaches the
 * list only once. The arrow keys then move between messages, and letters start an action with the message that has the
 * focus.
 */
export function useListInput(
  messages: MessageWindow,
  communityId: string | undefined,
  list: RefObject<HTMLElement | null>,
) {
  const lastFocused = useRef<HTMLElement | undefined>(undefined);
  const focusedByKeys = useRef(false); // after a click on a message, keys go to the text box
  const longPressTimer = useRef(0);

  const rows = () => [...(list.current?.querySelectorAll<HTMLElement>("[data-message]") ?? [])];
  const go = (row: HTMLElement | undefined) => {
    row?.focus({ preventScroll: true });
    row?.scrollIntoView({ block: "nearest" });
  };
  const handleKey = (event: KeyboardEvent) => {
    const target = event.target as HTMLElement;
    const row = target.closest<HTMLElement>("[data-message]");
    if (event.key === "Tab") return leaveByTab(event);
    if (!row || !focusedByKeys.current || event.ctrlKey || event.metaKey || event.altKey) return;
    if (target.matches(textFields)) return;
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (step) {
      const all = rows();
      go(all[all.indexOf(row) + step]);
    } else if (target !== row) {
      if (event.key !== "Escape") return;
      go(row);
    } else if (event.key === "Enter" || event.key === "ContextMenu") {
      const { left, bottom } = row.getBoundingClientRect();
      openMenu(row, left + 60, Math.min(bottom, innerHeight / 2), messages, communityId);
    } else if (!act(row, event.key === "r" ? "T" : event.key)) return; // "r" as in "reply" does the same as "t"
    event.preventDefault();
    event.stopPropagation();
  };
  /** Runs the action with this key. Returns false if there is none. */
  const act = (row: HTMLElement, key: string): boolean => {
    const message = shownMessage(messages, row.dataset.message ?? "");
    const action =
      message && actionsFor(message, messages, communityId).find((a) => a.key?.toLowerCase() === key.toLowerCase());
    action?.run(row);
    return action !== undefined;
  };
  /** After the last control of a message, the tab key leaves the list. */
  const leaveByTab = (event: KeyboardEvent) => {
    const view = event.currentTarget as HTMLElement;
    const target = event.target as HTMLElement;
    const row = target.closest<HTMLElement>("[data-message]");
    const controls = row ? tabStops(row) : [];
    const leaves = event.shiftKey ? target === row : controls.length === 0 || controls.at(-1) === target;
    if (!row || !leaves) return;
    const outside = tabStops(document).filter((element) => !view.contains(element));
    const isBehind = (element: Element) => view.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING;
    const next = event.shiftKey ? outside.findLast((element) => !isBehind(element)) : outside.find(isBehind);
    if (!next) return;
    event.preventDefault();
    next.focus();
  };
  const cancelLongPress = () => clearTimeout(longPressTimer.current);

  return {
    onKeyDown: handleKey,
    onFocusIn: (event: FocusEvent) => {
      const view = event.currentTarget as Element;
      const target = event.target as Element;
      focusedByKeys.current = target.matches(":focus-visible") && !target.matches(textFields);
      if (!focusedByKeys.current) return;
      const chosen = messageAround(target, messages, communityId);
      const isField = target.matches("textarea"); // the user edits a message
      const enters = !isField && !view.contains(event.relatedTarget as Node | null) && target !== chosen?.row;
      if (enters) {
        // The message that had the focus before gets it, or the newest one in view.
        const { bottom } = view.getBoundingClientRect();
        const inView = rows().findLast((row) => row.getBoundingClientRect().top < bottom);
        return go(lastFocused.current?.isConnected ? lastFocused.current : inView);
      }
      lastFocused.current = chosen?.row;
      if (chosen) showToolbar(target, messages, communityId);
    },
    onContextMenu: (event: MouseEvent) => {
      const target = event.target as Element;
      // Links, pictures and selected text keep the menu of the browser.
      if (target.closest("a, img, video, textarea, input") || !getSelection()?.isCollapsed) return;
      event.preventDefault();
      cancelLongPress();
      openMenu(target, event.clientX, event.clientY, messages, communityId);
    },
    onPointerDown: (event: PointerEvent) => {
      focusedByKeys.current = false;
      if (!isTouch(event)) return;
      const { target, clientX, clientY } = event;
      cancelLongPress();
      longPressTimer.current = setTimeout(() => {
        const row = messageAround(target, messages, communityId)?.row;
        row?.animate({ backgroundColor: ["var(--bg-active)", "var(--bg-active)"] }, longPress);
        // The browser closes menus when the user lifts the finger, so the menu opens just after that.
        const open = () => setTimeout(() => openMenu(target, clientX, clientY, messages, communityId));
        row?.addEventListener("pointerup", open, { once: true });
        setTimeout(() => row?.removeEventListener("pointerup", open), 5 * longPress);
      }, longPress);
    },
    onPointerMove: (event: PointerEvent) => isTouch(event) && cancelLongPress(),
    onPointerUp: cancelLongPress,
    onPointerCancel: cancelLongPress,
  };
}

/** The elements that the tab key reaches. */
const tabStops = (root: ParentNode) =>
  [...root.querySelectorAll<HTMLElement>("a[href], button, input, textarea, select, [tabindex]")].filter(
    (element) => element.tabIndex >= 0 && !element.matches(":disabled") && element.checkVisibility(),
  );
