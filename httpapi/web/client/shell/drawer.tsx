import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { drawer } from "../state/panel";
import { text } from "../text";
import * as css from "./drawer.module.css";
import { followSwipes } from "./swipe";

/** The lists of communities and channels on a phone. A button or a swipe to the right opens them. */
export function Drawer({ children }: { children: ComponentChildren }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const open = drawer.value;
  useEffect(() => {
    const element = dialog.current;
    if (open && !element?.open) element?.showModal();
    if (!open) element?.close();
  }, [open]);
  useEffect(() => (dialog.current ? followSwipes(dialog.current) : undefined), []);
  const close = () => {
    drawer.value = false;
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard closes it by Escape
    <dialog
      ref={dialog}
      class={css.drawer}
      aria-label={text.chat.channels}
      onClose={close}
      onClick={(event) => event.target === dialog.current && close()}
    >
      {children}
    </dialog>
  );
}
