import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import * as css from "../parts/page.module.css";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { channelOf } from "../state/channel";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import { ReasonField } from "./reason";

interface Props {
  channelId: string;
  messageIds: string[];
  onDeleted: () => void;
  onClose: () => void;
}

/** The dialog in which a moderator deletes the selected messages, with a reason for the log. */
export function RemoveMessages({ channelId, messageIds, onDeleted, onClose }: Props) {
  const [reason, setReason] = useState("");
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setBusy(true);
    try {
      await command("message.removeMany", { channelId, messageIds, reason: reason.trim() || undefined });
      onClose();
      onDeleted();
      offerUndo(channelOf(channelId)?.communityId, messageIds.slice(0, 1));
    } catch (failure) {
      setError(explain(failure));
      setBusy(false);
    }
  };
  return (
    <Dialog title={text.moderation.deleteTitle(messageIds.length)} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <p class={css.lead}>{withUndoNote(text.moderation.deleteNote)}</p>
        <ReasonField label={text.moderation.reason} value={reason} onChange={setReason} error={error} />
        <SubmitActions label={text.moderation.deleteSelected} kind="danger" disabled={busy} onCancel={onClose} />
      </form>
    </Dialog>
  );
}
