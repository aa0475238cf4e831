import { Check, ChevronRight, type IconNode } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { combinationOf } from "../state/key";
import { alignedLeft } from "./direction";
import { Icon } from "./icon";
import * as css from "./menu.module.css";

interface Props {
  /** The menu opens beside this element. */
  anchor: Element;
  label: string;
  /** Whether phones show the label as a heading, because the menu covers its anchor there. */
  titled?: boolean;
  onClose: () => void;
  children: ComponentChildren;
}

/** A menu; on phones, a sheet at the bottom. Arrow keys move in it, Escape and a click elsewhere close it. */
export function Menu({ anchor, label, titled, onClose, children }: Props) {
  const menu = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = menu.current;
    if (!element) return;
    const previousFocus = document.activeElement as HTMLElement | null;
    const show = () => {
      if (!element.isConnected) return; // Preact runs the cleanup only after the next paint
      if (!element.matches(":popover-open")) element.showPopover();
      place(element, anchor.getBoundingClientRect());
      (element.querySelector<HTMLElement>("[aria-checked=true]") ?? items(element)[0])?.focus();
    };
    show();
    // A context menu opens while the button or finger is still down. The browser takes its release for a click
    // elsewhere and closes the menu, so the menu opens again before anything is painted.
    const opening = new AbortController();
    addEventListener("pointerup", show, { capture: true, signal: opening.signal });
    addEventListener("pointerdown", () => opening.abort(), { capture: true, signal: opening.signal });
    // Entries can appear later, when the user's permissions have loaded.
    const sizeObserver = new ResizeObserver(() => place(element, anchor.getBoundingClientRect()));
    sizeObserver.observe(element);
    return () => {
      opening.abort();
      sizeObserver.disconnect();
      // An entry may have moved the focus to the text box ("Reply"), the search or the emoji picker.
      const hasMovedOn = document.activeElement?.matches("textarea, search input, [role=dialog] *");
      if (previousFocus?.isConnected && !hasMovedOn) previousFocus.focus();
    };
  }, [anchor]);
  const handleToggle = (event: ToggleEvent) => event.newState === "closed" && onClose();
  const closeIfAbove = ({ target, clientY }: MouseEvent) =>
    target === menu.current && clientY < (menu.current?.getBoundingClientRect().top ?? 0) && onClose();
  return (
    <div
      ref={menu}
      popover="auto"
      role="menu"
      tabIndex={-1}
      aria-label={label}
      class={css.menu}
      onToggle={handleToggle}
      onKeyDown={handleKey}
      onClick={closeIfAbove}
    >
      {titled && (
        <b class={css.title} aria-hidden="true" dir="auto">
          {label}
        </b>
      )}
      {children}
    </div>
  );
}

const items = (menu: Element) => [
  ...menu.querySelectorAll<HTMLElement>(":is([role^=menuitem], [type=range]):not(:disabled)"),
];

/** Arrow keys move the focus in a menu. A letter moves it to the next entry that begins with this letter. */
function handleKey(event: KeyboardEvent) {
  const all = items(event.currentTarget as Element);
  const focused = all.indexOf(document.activeElement as HTMLElement);
  const next = { ArrowDown: focused + 1, ArrowUp: focused < 0 ? -1 : focused - 1, Home: 0, End: -1 }[
    combinationOf(event)
  ];
  if (next !== undefined) {
    event.preventDefault();
    all.at(next % all.length)?.focus();
  } else if (event.key.length === 1 && event.key !== " " && !event.ctrlKey && !event.metaKey) {
    const letter = event.key.toLowerCase();
    const startsWithLetter = (item: HTMLElement) => (item.textContent ?? "").trim().toLowerCase().startsWith(letter);
    [...all.slice(focused + 1), ...all].find(startsWithLetter)?.focus();
  }
}

/** Places the menu below the anchor, or above it if there is no room below. */
export function place(menu: HTMLElement, anchor: DOMRect) {
  const { width, height } = menu.getBoundingClientRect();
  const fitsBelow = anchor.bottom + 4 + height <= innerHeight;
  menu.style.setProperty("--left", `${alignedLeft(anchor, width)}px`);
  menu.style.setProperty("--top", `${Math.max(8, fitsBelow ? anchor.bottom + 4 : anchor.top - height - 4)}px`);
}

interface ItemProps {
  icon?: IconNode;
  danger?: boolean;
  disabled?: boolean;
  /** Whether this entry is the chosen one. Undefined for entries that do something instead. */
  checked?: boolean;
  /** Whether the entry leads to another menu. */
  opensMenu?: boolean;
  onClick: () => void;
  children: ComponentChildren;
}

export function MenuItem({ icon, danger, checked, opensMenu, children, ...rest }: ItemProps) {
  const role =
    checked === undefined
      ? ({ role: "menuitem" } as const)
      : ({ role: "menuitemradio", "aria-checked": checked } as const);
  return (
    <button
      type="button"
      class={danger ? css.danger : css.item}
      aria-haspopup={opensMenu && "menu"}
      {...role}
      {...rest}
    >
      {icon && <Icon of={icon} />}
      {children}
      {checked && <Icon of={Check} class={css.checked} />}
      {opensMenu && <Icon of={ChevronRight} class={css.more} />}
    </button>
  );
}
