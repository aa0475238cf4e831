import type { RefObject } from "preact";
import { useRef } from "preact/hooks";
import { focusTextBoxNow } from "../composer/focus";
import { anchorAt, contextMenu } from "../parts/context-menu";
import { direction } from "../parts/direction";
import { tabStops } from "../parts/page-focus";
import { openMemberMenu, userAround } from "../people/context-menu";
import { type Keys, onKeys, overlays, textFields } from "../state/key";
import { shownMessage } from "../state/thread";
import type { MessageWindow } from "../state/window";
import { listEntry } from "./list-entry";
import { actionsFor } from "./message-action";
import { messageAround, openMenu, showToolbar } from "./message-tools";

const rowSelector = "[data-message], [data-outgoing]";

/** Links, images, private answers and selected text keep the menu of the browser, but avatars don't. */
const keepsBrowserMenu = (target: Element) =>
  !userAround(target) && (!!target.closest("a, img, video, [data-private]") || !getSelection()?.isCollapsed);

/**
 * Returns the event handlers for keys, right clicks and long presses in a list of messages. The tab key reaches the
 * list only once. The arrow keys then move between messages, and letters start an action with the message that has the
 * focus. After a click, the focus returns to the text box.
 */
export function useListInput(
  messages: MessageWindow,
  communityId: string | undefined,
  list: RefObject<HTMLElement | null>,
) {
  const lastFocused = useRef<HTMLElement | undefined>(undefined);

  const rows = () => [...(list.current?.querySelectorAll<HTMLElement>(rowSelector) ?? [])];
  const go = (row: HTMLElement | undefined) => {
    row?.focus({ preventScroll: true });
    row?.scrollIntoView({ block: "nearest" });
  };
  const handleKey = (event: KeyboardEvent) => {
    const target = event.target as HTMLElement;
    const row = target.closest<HTMLElement>(rowSelector);
    if (!row) return;
    const move = (step: number) => () => {
      const all = rows();
      listEntry.by = "keys";
      go(all[all.indexOf(row) + step]);
    };
    const stepOut = () => {
      if (target !== row) return go(row);
      focusTextBoxNow(row);
      return false; // the conversation or thread handles Escape as well
    };
    const takesKeys = listEntry.by !== "mouse" && !target.matches(textFields);
    const isEntered = takesKeys && listEntry.by === "keys";
    onKeys({
      Tab: leaveByTab,
      "Shift+Tab": leaveByTab,
      ArrowUp: takesKeys && move(-1),
      ArrowDown: takesKeys && move(1),
      Escape: isEntered && stepOut,
      ...(isEntered && target === row && row.dataset.message && commandsFor(row)),
    })(event);
  };
  const commandsFor = (row: HTMLElement): Keys => {
    const showMenu = () => {
      const { left, right, bottom } = row.getBoundingClientRect();
      const x = direction() > 0 ? left + 60 : right - 60;
      openMenu(row, anchorAt(x, Math.min(bottom, innerHeight / 2)), messages, communityId);
    };
    const keys: Keys = { Enter: showMenu, ContextMenu: showMenu };
    const message = shownMessage(messages, row.dataset.message ?? "");
    for (const { key, run } of message ? actionsFor(message, messages, communityId) : [])
      if (key) keys[key] = () => run(row);
    return keys;
  };
  /** After the last control of a message, the tab key leaves the list. */
  const leaveByTab = (event: KeyboardEvent) => {
    const view = event.currentTarget as HTMLElement;
    const target = event.target as HTMLElement;
    const row = target.closest<HTMLElement>(rowSelector);
    const controls = row ? tabStops(row) : [];
    const leaves = event.shiftKey ? target === row : controls.length === 0 || controls.at(-1) === target;
    if (!leaves) return false;
    const outside = tabStops(document).filter((element) => !view.contains(element));
    const isBehind = (element: Element) => view.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING;
    const next = event.shiftKey ? outside.findLast((element) => !isBehind(element)) : outside.find(isBehind);
    next?.focus();
    return next !== undefined;
  };
  /** Returns the focus to the text box, unless the user types in a message, or has selected text or opened a dialog. */
  const leaveAfterClick = () => {
    const focused = document.activeElement;
    const staysInList =
      focused?.closest(`${textFields}, video, [role=slider], ${overlays}`) || !getSelection()?.isCollapsed;
    if (listEntry.by === "mouse" && focused?.closest("[data-messages]") && !staysInList) focusTextBoxNow(focused);
  };

  return {
    "data-messages": true,
    onKeyDown: handleKey,
    onClick: (event: MouseEvent) => (event.target as Element).closest("a, button") && leaveAfterClick(),
    onFocusIn: (event: FocusEvent) => {
      const view = event.currentTarget as Element;
      const target = event.target as Element;
      if (target.closest(`${textFields}, ${overlays}`)) return;
      if (listEntry.isTabbing) listEntry.by = "keys";
      if (listEntry.by !== "keys") return listEntry.isPressing || leaveAfterClick();
      const chosen = messageAround(target, messages, communityId);
      const isBackFromModal = !listEntry.isTabbing && target.closest("[data-component]");
      const enters = !view.contains(event.relatedTarget as Node | null) && target !== chosen?.row && !isBackFromModal;
      if (enters) {
        // The message that had the focus before gets it, or the newest one in view.
        const { bottom } = view.getBoundingClientRect();
        const inView = rows().findLast((row) => row.getBoundingClientRect().top < bottom);
        return go(lastFocused.current?.isConnected ? lastFocused.current : inView);
      }
      lastFocused.current = chosen?.row;
      if (chosen) showToolbar(target, messages, communityId);
    },
    ...contextMenu((anchor, target) => {
      const userId = userAround(target);
      if (userId) openMemberMenu(anchor, userId, communityId);
      else openMenu(target, anchor, messages, communityId);
    }, keepsBrowserMenu),
  };
}
