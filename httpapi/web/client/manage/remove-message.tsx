import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import { nameHere } from "../state/nickname";
import { userOf } from "../state/user";
import { explain } from "../text/failure";
import { manage } from "../text/managing";
import { command } from "../wire/connection";
import * as css from "./page.module.css";
import { ReasonField } from "./reason";

/** The dialog in which a moderator deletes a message, with a reason for the log. */
export default function RemoveMessage(props: { messageId: string; authorId: string; onClose: () => void }) {
  const { messageId, authorId, onClose } = props;
  const [reason, setReason] = useState("");
  const [error, setError] = useState("");
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    try {
      await command("message.remove", { messageId, reason: reason.trim() || undefined });
      onClose();
    } catch (failure) {
      setError(explain(failure));
    }
  };
  return (
    <Dialog title={manage.removeMessageTitle(nameHere(userOf(authorId)))} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <p class={css.lead}>{manage.removeMessageNote}</p>
        <ReasonField label={manage.reason} value={reason} onChange={setReason} error={error} />
        <SubmitActions label={manage.removeMessage} kind="danger" onCancel={onClose} />
      </form>
    </Dialog>
  );
}
