import { ArrowUp, CornerDownLeft, Plus, Smile } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { nameWithTime } from "../attachment/file-type";
import { pickEmoji } from "../emoji/pick";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast } from "../parts/toast";
import type { Conversation } from "../state/conversation";
import { draftOf, keepDraft, onDraftChanged, plainText } from "../state/draft";
import { editLast } from "../state/editing";
import { sendMessage } from "../state/outbox";
import { showTyping, stopTyping } from "../state/typing";
import { addFiles, maxFiles, uploadsOf } from "../state/upload";
import { text } from "../text";
import type { SpanInput } from "../wire/types";
import * as css from "./composer.module.css";
import { DropZone } from "./drop";
import { Editor, type EditorControl } from "./editor";
import { ComposerFiles } from "./files";
import { FormatButton } from "./format";
import { MemoButton } from "./memo";

interface Props {
  where: Conversation;
  /** The name of the conversation: "#general". */
  name: string;
  /** In a thread, the id of its first message. */
  parentId?: string;
}

/** The text box for new messages. Its text and files are stored as a draft until they are sent. */
export function Composer({ where, name, parentId }: Props) {
  const editor = useRef<EditorControl>(null);
  const form = useRef<HTMLFormElement>(null);
  const fileInput = useRef<HTMLInputElement>(null);
  const draftId = parentId ?? where.id;
  const [empty, setEmpty] = useState(() => isBlank(draftOf(draftId)));
  const files = uploadsOf(draftId);
  const refill = (spans: SpanInput[]) => {
    editor.current?.fill(spans);
    setEmpty(isBlank(spans));
  };
  useEffect(() => onDraftChanged(draftId, refill), [draftId]);

  const handleInput = (spans: SpanInput[]) => {
    const blank = isBlank(spans);
    setEmpty(blank);
    keepDraft(draftId, spans);
    if (blank) stopTyping(where);
    else showTyping(where);
  };
  const send = (spans: SpanInput[]) => {
    const hasFailedFile = uploadsOf(draftId).some(({ state }) => state === "refused" || state === "lost");
    if (hasFailedFile) toast(text.message.fixFiles, "error");
    else sendMessage(where, spans, parentId);
    return !hasFailedFile;
  };
  const attach = (chosen: Iterable<File>) => {
    if (addFiles(draftId, [...chosen]) > 0) toast(text.message.tooMany(maxFiles), "error");
  };
  const insertEmoji = async (anchor: Element) => {
    const emoji = await pickEmoji(anchor);
    if (emoji) editor.current?.insert(emoji);
  };
  /** Ctrl+U chooses files, Ctrl+E an emoji. */
  const handleKey = (event: KeyboardEvent) => {
    if (!(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey || !/^[ue]$/.test(event.key)) return;
    event.preventDefault();
    if (event.key === "u") fileInput.current?.click();
    else if (form.current) void insertEmoji(form.current);
  };
  return (
    <form
      ref={form}
      class={css.composer}
      onKeyDown={handleKey}
      onSubmit={(event) => {
        event.preventDefault();
        editor.current?.send();
      }}
    >
      <ComposerFiles draftId={draftId} />
      <Editor
        control={editor}
        where={where}
        name={text.chat.write(name)}
        placeholder={text.chat.write(name)}
        initial={draftOf(draftId)}
        focus={matchMedia("(pointer: fine)").matches}
        mayBeEmpty={files.length > 0}
        onInput={handleInput}
        onSend={send}
        onFiles={(pasted) => attach(pasted.map(withPastedName))}
        onUp={() => editLast(where, parentId !== undefined)}
      />
      <div class={css.row}>
        <input
          ref={fileInput}
          type="file"
          multiple
          hidden
          aria-label={text.message.attach}
          onChange={(event) => {
            attach(event.currentTarget.files ?? []);
            event.currentTarget.value = ""; // otherwise the same file could not be chosen again
          }}
        />
        <IconButton
          icon={Plus}
          label={text.message.attach}
          shortcut="Ctrl+U"
          onClick={() => fileInput.current?.click()}
        />
        <FormatButton editor={editor} />
        <IconButton
          icon={Smile}
          label={text.message.emoji}
          shortcut="Ctrl+E"
          onClick={(event) => insertEmoji(event.currentTarget)}
        />
        <MemoButton onMemo={(memo) => attach([memo])} />
        <span class={css.hint}>
          {text.chat.newLine} <kbd>Shift</kbd> <kbd>Enter</kbd>
        </span>
        <Button type="submit" kind="primary" aria-label={text.chat.send} disabled={empty && !files.length}>
          <span>{text.chat.send}</span>
          <Icon of={CornerDownLeft} />
          <Icon of={ArrowUp} />
        </Button>
      </div>
      <DropZone
        form={form}
        name={name}
        onFiles={(dropped, sendNow) => {
          attach(dropped);
          if (sendNow) editor.current?.send();
        }}
      />
    </form>
  );
}

const isBlank = (spans: SpanInput[]) => !plainText(spans).trim();

/** Browsers call every pasted picture "image.png". This gives it a better name. */
function withPastedName(file: File): File {
  const [, ending] = /^image\.(\w+)$/.exec(file.name) ?? [];
  return ending ? new File([file], nameWithTime(text.message.pastedPicture, ending), { type: file.type }) : file;
}
