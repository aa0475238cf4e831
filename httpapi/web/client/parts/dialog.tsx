import { X } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { onKeys } from "../state/key";
import { text } from "../text";
import { Button, IconButton } from "./button";
import * as css from "./dialog.module.css";
import { useDiscardGuard } from "./discard-guard";

interface Props {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
  wide?: boolean;
  /** Ignores clicks outside, for content that is hard to get back. */
  sticky?: boolean;
}

/** A modal dialog. The browser keeps the focus inside, closes the dialog on Escape, and then returns the focus. */
export function Dialog({ title, onClose, children, wide, sticky }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const element = dialog.current;
    element?.showModal();
    // Without this, the browser would focus the close button.
    const firstField = element?.querySelector<HTMLElement>(
      "[autofocus], input:not([type=radio], [type=checkbox], [type=range]), textarea",
    );
    (firstField ?? element)?.focus();
  }, []);
  // The browser returns the focus only if the dialog closes while it's in the page. The cleanup of useEffect runs too late.
  useLayoutEffect(() => {
    const element = dialog.current;
    return () => {
      element?.close();
      // Chromium returns the focus to a text box without its caret, and then ignores typing.
      const focused = document.activeElement;
      if (!(focused instanceof HTMLTextAreaElement || focused instanceof HTMLInputElement)) return;
      focused.blur();
      focused.focus({ preventScroll: true });
    };
  }, []);
  // The event also follows the removal of this component, which may only have made room for another dialog.
  const handleClose = () => dialog.current && onClose();
  const guard = useDiscardGuard(dialog);
  const [isAsking, setAsking] = useState(false);
  const askOrClose = () => (guard.wouldLose() ? setAsking(true) : onClose());
  // The key is handled here too, because browsers don't let a page prevent two cancel events in a row.
  const handleKey = onKeys({ Escape: () => guard.wouldLose() && setAsking(!isAsking) });
  const handleCancel = (event: Event) => {
    if (event.target !== dialog.current || isAsking || !guard.wouldLose()) return;
    event.preventDefault();
    setAsking(true);
  };
  const closeIfOutside = (event: MouseEvent) => !sticky && event.target === dialog.current && askOrClose();
  return (
    <dialog
      ref={dialog}
      tabIndex={-1}
      class={`${css.dialog} ${wide ? css.wide : ""}`}
      aria-label={title}
      onClose={handleClose}
      onKeyDown={handleKey}
      onCancel={handleCancel}
      onClick={closeIfOutside}
      onInput={() => setAsking(false)}
      {...guard.props}
    >
      <div class={css.inside}>
        <header class={css.head}>
          <h2>{title}</h2>
          <IconButton icon={X} label={text.common.close} onClick={askOrClose} />
        </header>
        {isAsking && (
          <div class={css.discard}>
            <b role="alert">{text.form.discardChanges}</b>
            <Button kind="quiet" onClick={() => setAsking(false)}>
              {text.form.keepEditing}
            </Button>
            <Button kind="danger" onClick={onClose}>
              {text.form.discard}
            </Button>
          </div>
        )}
        {children}
      </div>
    </dialog>
  );
}

/** The row of buttons at the end of a dialog. */
export const DialogActions = ({ children }: { children: ComponentChildren }) => (
  <div class={css.actions}>{children}</div>
);

interface SubmitProps {
  /** The text of the button that submits the form. */
  label: string;
  kind?: "primary" | "danger";
  disabled?: boolean;
  /** Replaces "Cancel" where the action itself cancels something. */
  cancelLabel?: string;
  onCancel: () => void;
}

/** The usual buttons of a dialog with a form: "Cancel", and one that submits it. */
export const SubmitActions = ({ label, kind = "primary", disabled, cancelLabel, onCancel }: SubmitProps) => (
  <DialogActions>
    <Button kind="quiet" onClick={onCancel}>
      {cancelLabel ?? text.common.cancel}
    </Button>
    <Button kind={kind} type="submit" disabled={disabled}>
      {label}
    </Button>
  </DialogActions>
);
