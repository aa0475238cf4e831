import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { text } from "../text";
import { explain } from "../text/failure";
import { plain } from "../text/rich";
import { Dialog, SubmitActions } from "./dialog";
import { TextField } from "./field";
import { openDialog } from "./open";
import * as css from "./page.module.css";
import { reveal } from "./reveal";

interface Props {
  title: string;
  /** What happens after the confirmation. */
  note: ComponentChildren;
  /** The text of the button. It names the action, such as "Delete". */
  button: string;
  cancelLabel?: string;
  action: () => Promise<unknown>;
  /** A text that the user must type before the button works. Use it for actions that can't be undone. */
  typed?: string;
  onClose: () => void;
}

/** Asks the user to confirm an action. */
export const openConfirm = (props: Omit<Props, "onClose">) => openDialog(Confirm, props);

function Confirm({ title, note, button, cancelLabel, action, typed, onClose }: Props) {
  const [input, setInput] = useState("");
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setBusy(true);
    try {
      await action();
      onClose();
    } catch (reason) {
      setError(explain(reason));
      setBusy(false);
    }
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <p class={css.lead}>{note}</p>
        {typed && (
          <TextField
            name="typed"
            label={text.form.typeName(typed)}
            value={input}
            autocomplete="off"
            onInput={(event) => setInput(event.currentTarget.value)}
          />
        )}
        {error && (
          <p class={css.error} role="alert" ref={reveal}>
            {error}
          </p>
        )}
        <SubmitActions
          label={button}
          kind="danger"
          disabled={busy || (!!typed && plain(input).trim() !== plain(typed).trim())}
          cancelLabel={cancelLabel}
          onCancel={onClose}
        />
      </form>
    </Dialog>
  );
}
