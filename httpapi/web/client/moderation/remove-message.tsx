import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import type { Message } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { channelOf } from "../state/channel";
import { nameHere } from "../state/nickname";
import { userOf } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import { ReasonField } from "./reason";

/** The dialog in which a moderator deletes a message, with a reason for the log. */
export function RemoveMessage({ message, onClose }: { message: Message; onClose: () => void }) {
  const isEmptied = !!message.extra?.thread?.emptied;
  const [withReplies, setWithReplies] = useState(isEmptied);
  const [reason, setReason] = useState("");
  const [error, setError] = useState("");
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    try {
      await command("message.remove", {
        messageId: message.id,
        keepReplies: !withReplies,
        reason: reason.trim() || undefined,
      });
      onClose();
      offerUndo(channelOf(message.channelId ?? "")?.communityId, message.id);
    } catch (failure) {
      setError(explain(failure));
    }
  };
  const { authorId } = message;
  const title = authorId ? text.moderation.removeMessageTitle(nameHere(userOf(authorId))) : text.chat.deleteTitle;
  return (
    <Dialog title={title} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <p class={css.lead}>{withUndoNote(text.moderation.removeMessageNote)}</p>
        {message.replyCount > 0 && (
          <Rows>
            <SwitchRow
              label={text.moderation.removeReplies}
              hint={text.chat.replyCount(message.replyCount)}
              checked={withReplies}
              disabled={isEmptied}
              onChange={setWithReplies}
            />
          </Rows>
        )}
        <ReasonField label={text.moderation.reason} value={reason} onChange={setReason} error={error} />
        <SubmitActions label={text.moderation.removeMessage} kind="danger" onCancel={onClose} />
      </form>
    </Dialog>
  );
}
