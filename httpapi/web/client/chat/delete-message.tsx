import { signal } from "@preact/signals";
import { Markdown } from "../markdown/markdown";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { toastFailure } from "../parts/toast";
import { channelOf } from "../state/channel";
import { text } from "../text";
import { command } from "../wire/connection";
import type { Message } from "../wire/types";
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
  const remove = () => {
    close();
    command("message.delete", { id: message.id, keepReplies: true }).catch(toastFailure);
  };
  const channel = channelOf(message.channelId ?? "");
  const isPost = message.extra?.thread && channel?.forum;
  return (
    <Dialog title={isPost ? text.chat.deletePostTitle : text.chat.deleteTitle} onClose={close}>
      <div class={css.quote}>
        <Markdown spans={message.spans} />
      </div>
      <p>{consequenceOf(message)}</p>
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
