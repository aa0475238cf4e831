import { useState } from "preact/hooks";
import { ReasonField } from "../moderation/reason";
import { Dialog, SubmitActions } from "../parts/dialog";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { text } from "../text";
import { explain } from "../text/failure";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { inBatches } from "./raid-selection";

interface Props {
  communityId: string;
  userIds: string[];
  /** The start of the reviewed period. */
  since: string;
  onDone: () => void;
  onClose: () => void;
}

/** The dialog that bans the selected accounts and deletes their messages. */
export function BanRaiders({ communityId, userIds, since, onDone, onClose }: Props) {
  const [reason, setReason] = useState(text.raid.banReason);
  const [deletes, setDeletes] = useState(true);
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setBusy(true);
    const terms = { communityId, reason: reason.trim() || undefined, deleteMessagesSince: deletes ? since : undefined };
    try {
      const batches: string[][] = [];
      for (const batch of inBatches(userIds))
        batches.push((await command("raid.ban", { ...terms, userIds: batch })).userIds);
      const banned = batches.flat().length;
      onClose();
      onDone();
      const skipped = userIds.length - banned;
      const message = skipped ? `${text.raid.banned(banned)} ${text.raid.skipped(skipped)}` : text.raid.banned(banned);
      offerUndo(
        communityId,
        batches.flatMap((batch) => batch.slice(0, 1)),
        { message },
      );
    } catch (failure) {
      setError(explain(failure));
      setBusy(false);
    }
  };
  const action = text.raid.banCount(userIds.length);
  return (
    <Dialog title={`${action}?`} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <p class={css.lead}>{withUndoNote(text.raid.banNote)}</p>
        <Rows>
          <SwitchRow
            label={text.raid.deleteMessages}
            hint={text.raid.deleteHint(moment(since))}
            checked={deletes}
            onChange={setDeletes}
          />
        </Rows>
        <ReasonField label={text.moderation.reason} value={reason} onChange={setReason} error={error} />
        <SubmitActions label={action} kind="danger" disabled={busy} onCancel={onClose} />
      </form>
    </Dialog>
  );
}
