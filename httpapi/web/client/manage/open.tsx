import { type ComponentType, render } from "preact";
import { OverlayBoundary } from "../parts/boundary";
import { loadCode } from "../parts/code";
import { toastFailure } from "../parts/toast";

type Load<P> = () => Promise<{ default: ComponentType<P> }>;

/**
 * Loads the code of a dialog and opens it. The dialog is rendered outside of the component that opens it, so that it
 * stays open when a menu closes.
 */
export async function openDialog<P extends { onClose: () => void }>(load: Load<P>, props: Omit<P, "onClose">) {
  // Closes an open menu first. It returns the focus to its button, and so does the dialog later.
  document.querySelector<HTMLElement>("[popover]:popover-open")?.hidePopover();
  const module = await loadCode(load).catch(toastFailure);
  if (module) showOverlay(module.default, props, document.body);
}

/** The props that `openMenu` gives a menu. */
export interface MenuProps {
  anchor: Element;
  onClose: () => void;
}

let closeMenu: (() => void) | undefined;

/** Loads the code of a menu and opens it in place of the previous one. Choosing an entry closes it. */
export async function openMenu<P extends MenuProps>(load: Load<P>, anchor: Element, props: Omit<P, keyof MenuProps>) {
  const module = await loadCode(load).catch(toastFailure);
  if (!module) return;
  closeMenu?.();
  const button = anchor.ariaHasPopup ? anchor : undefined;
  const markExpanded = (isOpen: boolean) => button?.setAttribute("aria-expanded", String(isOpen));
  markExpanded(true);
  // The browser ignores clicks outside of a modal dialog, such as the drawer on phones.
  const parent = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document.body;
  const { container, close } = showOverlay(module.default, { ...props, anchor }, parent, () => markExpanded(false));
  container.addEventListener("click", ({ target }) => (target as Element).closest("[role^=menuitem]") && close());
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
