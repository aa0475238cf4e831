import { signal } from "@preact/signals";
import { Markdown } from "../markdown/markdown";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { toastFailure } from "../parts/toast";
import type { Message } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { channelOf } from "../state/channel";
import { me } from "../state/me";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./message.module.css";

/** The message that the user may want to delete. */
const candidate = signal<Message | undefined>(undefined);

/** Asks the user whether to delete a message. */
export function confirmDelete(message: Message) {
  candidate.value = message;
}

function consequenceOf({ replyCount, extra }: Message) {
  if (replyCount === 0) return text.chat.deleteText;
  return extra?.thread?.name && !extra.thread.automatic ? text.chat.deleteKeepsThread : text.chat.deleteKeepsReplies;
}

/** The dialog that `confirmDelete` opens: the message is deleted only if the user confirms. */
export function DeleteMessage() {
  const message = candidate.value;
  if (!message) return null;
  const close = () => {
    candidate.value = undefined;
  };
  const channel = channelOf(message.channelId ?? "");
  const isByStaff = channel && message.authorId !== me.value?.id;
  const remove = () => {
    close();
    command("message.delete", { id: message.id, keepReplies: true }).then(
      () => isByStaff && offerUndo(channel.communityId, message.id),
      toastFailure,
    );
  };
  const isPost = message.extra?.thread && channel?.forum;
  return (
    <Dialog title={isPost ? text.chat.deletePostTitle : text.chat.deleteTitle} onClose={close}>
      <div class={css.quote}>
        <Markdown spans={message.spans} />
      </div>
      <p>{isByStaff ? withUndoNote(text.chat.deleteOthers) : consequenceOf(message)}</p>
      {channel?.publication && message.replyCount > 0 && <p>{text.chat.deleteUnpublishes}</p>}
      <DialogActions>
        <Button onClick={close}>{text.common.cancel}</Button>
        <Button kind="danger" onClick={remove}>
          {text.common.delete}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
