import { useRef, useState } from "preact/hooks";
import { Editor, type EditorControl } from "../composer/editor";
import { explainOversize } from "../composer/message-limit";
import { asMarkdown } from "../grammar/as-markdown";
import { shownMention } from "../markdown/excerpt";
import { Button } from "../parts/button";
import { toastFailure } from "../parts/toast";
import type { Message } from "../sdk/types";
import { conversationOf } from "../state/conversation";
import { draftOf, keepDraft, plainText } from "../state/draft";
import { type DraftSpan, draftFrom } from "../state/draft-span";
import { editDraftId, stopEdit, takesFocus } from "../state/editing";
import { ownSpans } from "../state/extra";
import { resolveMentions } from "../state/mention-lookup";
import { text } from "../text";
import { command } from "../wire/connection";
import { confirmDelete } from "./delete-message";
import * as css from "./message.module.css";

/** A message that its author changes where it stands. Without any text left it is deleted, after a question. */
export function EditMessage({ message }: { message: Message }) {
  const editor = useRef<EditorControl>(null);
  const own = draftFrom(asMarkdown(ownSpans(message)), shownMention); // the server keeps the rest
  const save = (draft: DraftSpan[]) => {
    const attachments = message.attachments.map(({ id }) => id);
    const written = plainText(draft);
    if (written === plainText(own)) return stopEdit();
    if (!written && attachments.length === 0) return confirmDelete(message);
    resolveMentions(conversationOf(message), draft)
      .then((spans) => command("message.edit", { id: message.id, spans, attachments }))
      .then(stopEdit, toastFailure);
  };
  const [draft, setDraft] = useState<DraftSpan[]>(() => {
    const unsaved = draftOf(editDraftId(message.id));
    return unsaved.length > 0 ? unsaved : own;
  });
  const [focus] = useState(takesFocus);
  const keep = (spans: DraftSpan[]) => {
    keepDraft(editDraftId(message.id), spans);
    setDraft(spans);
  };
  const oversize = explainOversize(draft);
  return (
    <div class={css.editor}>
      <div class={css.box}>
        <Editor
          control={editor}
          where={conversationOf(message)}
          name={text.chat.edit}
          initial={draft}
          onInput={keep}
          onSend={save}
          onCancel={stopEdit}
          mayBeEmpty
          focus={focus}
        />
      </div>
      {oversize && (
        <p class={css.note} role="status">
          {oversize}
        </p>
      )}
      <p class={css.note}>
        <kbd>{text.find.key.Enter}</kbd>
        <Button kind="quiet" size="small" onClick={() => editor.current?.send()}>
          {text.common.save}
        </Button>
        <kbd>{text.find.key.Escape}</kbd>
        <Button kind="quiet" size="small" onClick={stopEdit}>
          {text.common.cancel}
        </Button>
      </p>
    </div>
  );
}
