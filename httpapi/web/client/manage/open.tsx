import { type ComponentType, render } from "preact";
import { OverlayBoundary } from "../parts/boundary";
import { loadCode } from "../parts/code";
import { toastFailure } from "../parts/toast";

/**
 * Loads the code of a dialog and opens it. The dialog is rendered outside of the component that opens it, so that it
 * stays open when a menu closes.
 */
export async function openDialog<P extends { onClose: () => void }>(
  load: () => Promise<{ default: ComponentType<P> }>,
  props: Omit<P, "onClose">,
) {
  // Closes an open menu first. It returns the focus to its button, and so does the dialog later.
  document.querySelector<HTMLElement>("[popover]:popover-open")?.hidePopover();
  const module = await loadCode(load).catch(toastFailure);
  if (!module) return;
  const container = document.body.appendChild(document.createElement("div"));
  const close = () => {
    render(null, container);
    container.remove();
  };
  const Content = module.default;
  render(
    <OverlayBoundary onClose={close}>
      <Content {...(props as P)} onClose={close} />
    </OverlayBoundary>,
    container,
  );
}
