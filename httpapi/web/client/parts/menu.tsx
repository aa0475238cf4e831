import { ArrowLeft, Check, ChevronRight, type IconNode } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { combinationOf } from "../state/key";
import { narrow } from "../state/panel";
import { text } from "../text";
import { alignedLeft, direction } from "./direction";
import { Icon } from "./icon";
import * as css from "./menu.module.css";
import { useId } from "./use-id";

interface Props {
  id?: string;
  /** The menu opens beside this element. */
  anchor: Element;
  label: string;
  /** Whether phones show the label as a heading, because the menu covers its anchor there. */
  titled?: boolean;
  onClose: () => void;
  children: ComponentChildren;
}

/**
 * A menu; on phones, a sheet at the bottom. Arrow keys move in it, Escape and a click elsewhere close it. An `<hr>` divides
 * groups of entries, and hides itself beside an empty group.
 */
export function Menu({ id, anchor, label, titled, onClose, children }: Props) {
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
      // An entry may have moved the focus to the text box ("Reply"), the search, the emoji picker or another submenu.
      const hasMovedOn = document.activeElement?.matches(
        "textarea, search input, [role=dialog] *, [role=menu] [role=menu] *",
      );
      if (previousFocus?.isConnected && !hasMovedOn) previousFocus.focus();
    };
  }, [anchor]);
  const handleToggle = (event: ToggleEvent) => event.newState === "closed" && onClose();
  const closeIfAbove = ({ target, clientY }: MouseEvent) =>
    target === menu.current && clientY < (menu.current?.getBoundingClientRect().top ?? 0) && onClose();
  return (
    <div
      ref={menu}
      id={id}
      popover="auto"
      role="menu"
      tabIndex={-1}
      aria-label={label}
      class={css.menu}
      onToggle={handleToggle}
      onKeyDown={handleKey}
      onClick={closeIfAbove}
      onPointerMove={followPointer}
      onPointerDown={stopFollowing}
      onPointerLeave={stopFollowing}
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

/** In ms. A pointer on its way to a submenu crosses other entries, but doesn't rest on them. */
const restTime = 150;
let restTimer = 0;
const stopFollowing = () => clearTimeout(restTimer);

/** Opens the submenu of the entry on which the mouse rests, and closes any other. */
function followPointer({ target, currentTarget, pointerType }: PointerEvent) {
  const item = (target as Element).closest<HTMLElement>("[role^=menuitem]");
  const menu = currentTarget as HTMLElement;
  if (pointerType !== "mouse" || narrow.peek() || item?.closest("[role=menu]") !== menu) return;
  stopFollowing();
  restTimer = setTimeout(() => {
    if (item.ariaExpanded === "false") item.click();
    else if (!item.ariaExpanded) menu.querySelector<HTMLElement>(":popover-open")?.hidePopover();
  }, restTime);
}

const items = (menu: Element) => [
  ...menu.querySelectorAll<HTMLElement>(":is([role^=menuitem], [type=range]):not(:disabled, :scope [role=menu] *)"),
];

const isSubmenu = (menu: Element) => menu.matches("[role=menu] *");

/**
 * Arrow keys move the focus in a menu. A key that an entry shows runs it. Another letter moves the focus to the next
 * entry that begins with it.
 */
function handleKey(event: KeyboardEvent) {
  const menu = event.currentTarget as HTMLElement;
  const target = event.target as HTMLElement;
  if (target.closest("[role=menu]") !== menu) return;
  const all = items(menu);
  const key = combinationOf(event);
  const [inward, outward] = direction() > 0 ? ["ArrowRight", "ArrowLeft"] : ["ArrowLeft", "ArrowRight"];
  const focused = all.indexOf(document.activeElement as HTMLElement);
  const next = { ArrowDown: focused + 1, ArrowUp: focused < 0 ? -1 : focused - 1, Home: 0, End: -1 }[key];
  const byShortcut = all.find((item) => item.getAttribute("aria-keyshortcuts") === key);
  if (byShortcut) {
    event.preventDefault();
    byShortcut.click();
  } else if (next !== undefined) {
    event.preventDefault();
    all.at(next % all.length)?.focus();
  } else if (key === inward && target.ariaHasPopup) {
    target.click();
  } else if (key === outward && isSubmenu(menu)) {
    menu.hidePopover();
  } else if (event.key.length === 1 && event.key !== " " && !event.ctrlKey && !event.metaKey) {
    const letter = event.key.toLowerCase();
    const startsWithLetter = (item: HTMLElement) => (item.textContent ?? "").trim().toLowerCase().startsWith(letter);
    [...all.slice(focused + 1), ...all].find(startsWithLetter)?.focus();
  }
}

/** Places the menu below the anchor. If there is no room, it goes above or beside it. */
export function place(menu: HTMLElement, anchor: DOMRect) {
  const { width, height } = menu.getBoundingClientRect();
  const fitsBelow = anchor.bottom + 4 + height <= innerHeight;
  let left = alignedLeft(anchor, width);
  let top = fitsBelow ? anchor.bottom + 4 : anchor.top - height - 4;
  // Destructive entries come last. In a menu above its anchor, they would be nearest to the pointer.
  if (isSubmenu(menu) || (!fitsBelow && menu.querySelector(`.${css.danger}, [aria-expanded]`))) {
    const sides = [anchor.right + 4, anchor.left - 4 - width];
    if (direction() < 0) sides.reverse();
    left = sides.find((x) => x >= 8 && x + width <= innerWidth - 8) ?? left;
    top = Math.min(anchor.top - 4, innerHeight - height - 8);
  }
  menu.style.setProperty("--left", `${left}px`);
  menu.style.setProperty("--top", `${Math.max(8, top)}px`);
}

interface ItemProps {
  icon?: IconNode;
  danger?: boolean;
  disabled?: boolean;
  /** Whether this entry is the chosen one. Undefined for entries that do something instead. */
  checked?: boolean;
  /** The id of the entry's submenu. The browser leaves that open at a click on the entry. */
  popoverTarget?: string;
  /** Whether the entry's submenu is open. `openMenu` keeps a menu open after a click on such an entry. */
  "aria-expanded"?: boolean;
  "aria-keyshortcuts"?: string;
  onClick: (event: MouseEvent) => void;
  children: ComponentChildren;
}

export function MenuItem({ icon, danger, checked, children, ...rest }: ItemProps) {
  const opensMenu = !!rest.popoverTarget || undefined;
  const role =
    checked === undefined
      ? ({ role: "menuitem" } as const)
      : ({ role: "menuitemradio", "aria-checked": checked } as const);
  return (
    <button
      type="button"
      class={danger ? css.danger : css.item}
      aria-haspopup={opensMenu && "menu"}
      popoverTargetAction={opensMenu && "show"}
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

/** An entry that opens more entries beside its menu; on phones, in a sheet over it. */
export function Submenu({ icon, label, children }: { icon: IconNode; label: string; children: ComponentChildren }) {
  const [anchor, setAnchor] = useState<Element>();
  const id = useId();
  const close = () => setAnchor(undefined);
  return (
    <>
      <MenuItem
        icon={icon}
        popoverTarget={id}
        aria-expanded={!!anchor}
        onClick={(event) => setAnchor(event.currentTarget as Element)}
      >
        {label}
      </MenuItem>
      {anchor && (
        <Menu id={id} anchor={anchor} label={label} titled onClose={close}>
          {children}
          <hr />
          {/* Last, so that a double tap on the last entry of the menu hits nothing destructive. */}
          {narrow.value && (
            <MenuItem icon={ArrowLeft} aria-expanded onClick={close}>
              {text.common.back}
            </MenuItem>
          )}
        </Menu>
      )}
    </>
  );
}
