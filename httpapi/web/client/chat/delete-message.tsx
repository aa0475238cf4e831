import { signal } from "@preact/signals";
import { Markdown } from "../markdown/markdown";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { toastFailure } from "../parts/toast";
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

/** The dialog that `confirmDelete` opens: the message is deleted only if the user confirms. */
export function DeleteMessage() {
  const message = candidate.value;
  if (!message) return null;
  const close = () => {
    candidate.value = undefined;
  };
  const remove = () => {
    close();
    command("message.delete", { id: message.id }).catch(toastFailure);
  };
  return (
    <Dialog title={text.chat.deleteTitle} onClose={close}>
      <div class={css.quote}>
        <Markdown spans={message.spans} />
      </div>
      <p>{message.replyCount > 0 ? text.chat.deleteWithReplies(message.replyCount) : text.chat.deleteText}</p>
      <DialogActions>
        <Button onClick={close}>{text.common.cancel}</Button>
        <Button kind="danger" onClick={remove}>
          {text.common.delete}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
