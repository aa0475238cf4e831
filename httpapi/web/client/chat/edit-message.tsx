import { useRef } from "preact/hooks";
import { Editor, type EditorControl } from "../composer/editor";
import { Button } from "../parts/button";
import { toastFailure } from "../parts/toast";
import { conversationOf } from "../state/conversation";
import { plainText } from "../state/draft";
import { stopEdit } from "../state/editing";
import { ownSpans } from "../state/extra";
import { text } from "../text";
import { command } from "../wire/connection";
import type { Message, SpanInput } from "../wire/types";
import { confirmDelete } from "./delete-message";
import * as css from "./message.module.css";

/** A message that its author changes where it stands. Without any text left it is deleted, after a question. */
export function EditMessage({ message }: { message: Message }) {
  const editor = useRef<EditorControl>(null);
  const own = ownSpans(message); // the server keeps the rest
  const save = (spans: SpanInput[]) => {
    const attachments = message.attachments.map(({ id }) => id);
    const written = plainText(spans);
    if (written === plainText(own)) return stopEdit();
    if (!written && attachments.length === 0) return confirmDelete(message);
    command("message.edit", { id: message.id, spans, attachments }).then(stopEdit, toastFailure);
  };
  return (
    <div class={css.editor}>
      <div class={css.box}>
        <Editor
          control={editor}
          where={conversationOf(message)}
          name={text.chat.edit}
          initial={own}
          onSend={save}
          onCancel={stopEdit}
          mayBeEmpty
          focus
        />
      </div>
      <p class={css.note}>
        <kbd>Enter</kbd>
        <Button kind="quiet" size="small" onClick={() => editor.current?.send()}>
          {text.common.save}
        </Button>
        <kbd>Esc</kbd>
        <Button kind="quiet" size="small" onClick={stopEdit}>
          {text.common.cancel}
        </Button>
      </p>
    </div>
  );
}
