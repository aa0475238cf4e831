import { type ComponentType, render } from "preact";
import { OverlayBoundary } from "./boundary";
import { loadCode } from "./code";
import { toastFailure } from "./toast";

/** Opens a dialog. It is rendered outside of the component that opens it, so that it stays open when a menu closes. */
export function openDialog<P extends { onClose: () => void }>(Dialog: ComponentType<P>, props: Omit<P, "onClose">) {
  // Closes an open menu first. It returns the focus to its button, and so does the dialog later.
  document.querySelector<HTMLElement>("[popover=auto]:popover-open")?.hidePopover();
  showOverlay(Dialog, props, document.body);
}

/** The same for a dialog whose code loads on demand. */
export function openDialogOnDemand<P extends { onClose: () => void }>(
  load: () => Promise<ComponentType<P>>,
  props: Omit<P, "onClose">,
) {
  loadCode(load).then((Dialog) => openDialog(Dialog, props), toastFailure);
}

/** The props that `openMenu` gives a menu. */
export interface MenuProps {
  anchor: Element;
  onClose: () => void;
}

let closeMenu: (() => void) | undefined;

/** Opens a menu in place of the previous one. Choosing an entry closes it. */
export function openMenu<P extends MenuProps>(
  Menu: ComponentType<P>,
  anchor: Element,
  props: Omit<P, keyof MenuProps>,
) {
  closeMenu?.();
  const button = anchor.ariaHasPopup ? anchor : undefined;
  const markExpanded = (isOpen: boolean) => button?.setAttribute("aria-expanded", String(isOpen));
  markExpanded(true);
  // The browser ignores clicks outside of a modal dialog, such as the drawer on phones.
  const parent = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document.body;
  const { container, close } = showOverlay(Menu, { ...props, anchor }, parent, () => markExpanded(false));
  const isChoice = (target: Element) => target.closest("[role^=menuitem]:not([aria-expanded])");
  container.addEventListener("click", ({ target }) => isChoice(target as Element) && close());
  closeMenu = close;
}

function showOverlay<P>(Content: ComponentType<P>, props: object, parent: Element, onClosed?: () => void) {
  const container = parent.appendChild(document.createElement("div"));
  container.style.display = "contents";
  const close = () => {
    if (!container.parentNode) return;
    render(null, container);
    container.remove();
    onClosed?.();
  };
  render(
    <OverlayBoundary onClose={close}>
      <Content {...(props as P)} onClose={close} />
    </OverlayBoundary>,
    container,
  );
  return { container, close };
}
