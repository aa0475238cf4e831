import { text } from "../text";
import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { reveal } from "../parts/reveal";
import { explain } from "../text/failure";
import * as css from "./page.module.css";

interface Props {
  title: string;
  /** What happens after the confirmation. */
  note: string;
  /** The text of the button. It names the action, such as "Delete". */
  button: string;
  action: () => Promise<unknown>;
  /** A text that the user must type before the button works. Use it for actions that can't be undone. */
  typed?: string;
  onClose: () => void;
}

/** A dialog that asks the user to confirm an action. */
export default function Confirm({ title, note, button, action, typed, onClose }: Props) {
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
          disabled={busy || (!!typed && input.trim() !== typed.trim())}
          onCancel={onClose}
        />
      </form>
    </Dialog>
  );
}
