import { type Signal, useComputed, useSignal } from "@preact/signals";
import { ArrowUp, ChartBar, CornerDownLeft, Ellipsis, Plus, Smile } from "lucide";
import type { ComponentType, RefObject } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { nameWithTime } from "../attachment/file-type";
import { emojiLabel } from "../emoji/image";
import { pickEmoji } from "../emoji/picker";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import { maxAttachments } from "../sdk/limits";
import type { Memo, SpanInput } from "../sdk/types";
import type { Conversation } from "../state/conversation";
import { draftOf, keepDraft, onDraftChanged, plainText, returnDraft } from "../state/draft";
import type { DraftSpan } from "../state/draft-span";
import { editLast } from "../state/editing";
import { isCustomReaction } from "../state/emoji";
import { onKeys } from "../state/key";
import { instance } from "../state/me";
import { sendMessage, sendSticker } from "../state/outbox";
import { narrow } from "../state/panel";
import { showTyping, stopTyping } from "../state/typing";
import { addFiles, problemOf, uploadsOf } from "../state/upload";
import { text } from "../text";
import * as css from "./composer.module.css";
import { DropZone } from "./drop";
import { type Assistant, Editor, type EditorControl } from "./editor";
import { ComposerFiles } from "./files";
import { FormatButton } from "./format";
import { GifButton } from "./gif";
import { MemoButton } from "./memo";
import { explainOversize } from "./message-limit";
import { expandShorthand, typedReaction } from "./shorthand";

interface Props {
  where: Conversation;
  /** The name of the conversation: "#general". Not set in a thread. */
  name?: string;
  /** In a thread, the id of its first message. */
  parentId?: string;
  mayAttach: boolean;
  /** Whether links get previews, without which a GIF would be only a link. */
  mayEmbed: boolean;
  /** Opens the dialog for a new poll; undefined if the user may not create one. */
  onPoll?: () => void;
  /** Called for a draft such as "+:fire:". Unless it succeeds, the draft returns. */
  onReact: (emoji: string) => Promise<boolean>;
  /** Takes over a draft that may be a command; undefined if there are no bots. */
  CommandInput?: ComponentType<CommandInputProps>;
}

export interface CommandInputProps extends Pick<Props, "where" | "parentId"> {
  draft: readonly DraftSpan[];
  editor: RefObject<EditorControl | null>;
  assistant: Signal<Assistant | undefined>;
  /** Whether the user wants to send the draft, maybe since before the commands were loaded. Typing ends this. */
  isSubmitted: boolean;
  /** Call it if the submitted draft can't be sent. */
  onRefused(): void;
  sendAsText(): void;
}

/** The text box for new messages. Its text and files are stored as a draft until they are sent. */
export function Composer({ where, name, parentId, mayAttach, mayEmbed, onPoll, onReact, CommandInput }: Props) {
  const editor = useRef<EditorControl>(null);
  const form = useRef<HTMLFormElement>(null);
  const fileInput = useRef<HTMLInputElement>(null);
  const label = name === undefined ? text.chat.writeInThread : text.chat.write(name);
  const draftId = parentId ?? where.id;
  // Only the editor renders at each keystroke, so don't read `draft.value` here, except for a command.
  const draft = useSignal(useMemo(() => draftOf(draftId), []));
  const oversize = useComputed(() => explainOversize(draft.value)).value;
  const hasText = useComputed(() => !isBlank(draft.value)).value;
  const files = uploadsOf(draftId);
  const assistant = useSignal<Assistant>();
  const [isSubmitted, setSubmitted] = useState(false);
  const [showsTools, setShowsTools] = useState(false);
  const isCommand = useComputed(() => mayBeCommand(draft.value)).value && CommandInput !== undefined;
  const refill = (spans: SpanInput[]) => {
    setSubmitted(false);
    editor.current?.fill(spans);
    draft.value = spans;
  };
  useEffect(() => onDraftChanged(draftId, refill), [draftId]);

  const handleInput = (spans: SpanInput[]) => {
    draft.value = spans;
    setSubmitted(false);
    keepDraft(draftId, spans);
    if (isBlank(spans) || (CommandInput && mayBeCommand(spans))) stopTyping(where, parentId);
    else showTyping(where, parentId);
  };
  const send = (typed: readonly DraftSpan[]) => {
    const { spans, silent, isExposed } = expandShorthand(typed, uploadsOf(draftId).length > 0);
    const problem = problemOf(uploadsOf(draftId)) ?? (isExposed && text.message.spoilerExposed);
    if (problem) toast(problem, "error");
    else {
      setShowsTools(false);
      stopTyping(where, parentId, true);
      sendMessage(where, spans, parentId, silent);
    }
    return !problem;
  };
  const react = async (emoji: string, spans: DraftSpan[]) => {
    stopTyping(where, parentId);
    if (!(await onReact(emoji).catch(toastFailure))) returnDraft(draftId, spans);
  };
  const submit = (spans: DraftSpan[], typed: readonly DraftSpan[]) => {
    const emoji = uploadsOf(draftId).length === 0 && typedReaction(typed);
    return emoji ? react(emoji, spans) : send(typed);
  };
  const submitCommand = () => {
    setSubmitted(true);
    return false;
  };
  const attach = (chosen: Iterable<File>, memo?: Memo) => {
    if (!mayAttach) toast(text.trouble.noPermissionToAttach, "error");
    else if (addFiles(draftId, [...chosen], memo) > 0) toast(text.message.tooMany(maxAttachments), "error");
  };
  const insertEmoji = async (anchor: Element) => {
    const emoji = await pickEmoji(anchor, {
      withCustom: true,
      onSticker(sticker) {
        setShowsTools(false);
        sendSticker(where, sticker, parentId);
      },
    });
    if (emoji) editor.current?.insert(isCustomReaction(emoji) ? `${emojiLabel(emoji)} ` : emoji);
  };
  const handleKey = onKeys({
    "Ctrl+U": () => mayAttach && fileInput.current?.click(),
    "Ctrl+E": () => form.current && insertEmoji(form.current),
  });
  return (
    <form
      ref={form}
      class={css.composer}
      data-composer
      onKeyDown={handleKey}
      onSubmit={(event) => {
        event.preventDefault();
        editor.current?.send();
      }}
    >
      {isCommand && (
        <CommandInput
          where={where}
          parentId={parentId}
          draft={draft.value}
          editor={editor}
          assistant={assistant}
          isSubmitted={isSubmitted}
          onRefused={() => setSubmitted(false)}
          sendAsText={() => (send(draft.value) ? editor.current?.clear() : setSubmitted(false))}
        />
      )}
      <ComposerFiles draftId={draftId} />
      <Editor
        control={editor}
        assistant={assistant}
        where={where}
        name={label}
        placeholder={name === undefined && narrow.value ? text.chat.reply : label}
        initial={draft.peek()}
        focus={matchMedia("(pointer: fine)").matches}
        mayBeEmpty={files.length > 0}
        onInput={handleInput}
        onSend={isCommand ? submitCommand : submit}
        onFiles={(pasted) => attach(pasted.map(withPastedName))}
        onUp={() => editLast(where, parentId)}
      />
      {oversize && (
        <p class={css.oversize} role="status">
          {oversize}
        </p>
      )}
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
          label={mayAttach ? text.message.attach : text.trouble.noPermissionToAttach}
          shortcut={mayAttach ? "Ctrl+U" : undefined}
          disabled={!mayAttach}
          onClick={() => fileInput.current?.click()}
        />
        <IconButton
          icon={Ellipsis}
          class={css.more}
          label={text.chat.moreTools}
          aria-expanded={showsTools}
          onMouseDown={(event) => event.preventDefault()} // a phone keeps its keyboard
          onClick={() => setShowsTools(!showsTools)}
        />
        <div class={css.tools}>
          <FormatButton editor={editor} />
          <IconButton
            icon={Smile}
            label={text.message.emoji}
            shortcut="Ctrl+E"
            onClick={(event) => insertEmoji(event.currentTarget)}
          />
          {onPoll && <IconButton icon={ChartBar} label={text.chat.createPoll} onClick={onPoll} />}
          {mayEmbed && instance.value?.gifSearchEnabled && (
            <GifButton onPick={(url) => send([{ type: "PLAINTEXT", text: url }])} />
          )}
          {mayAttach && <MemoButton onMemo={({ file, memo }) => attach([file], memo)} />}
        </div>
        <span class={css.hint}>
          <span>
            {text.chat.newLine}{" "}
            <bdi dir="ltr">
              <kbd>{text.find.key.Shift}</kbd> <kbd>{text.find.key.Enter}</kbd>
            </bdi>
          </span>
        </span>
        <Button
          type="submit"
          kind="primary"
          aria-label={text.chat.send}
          disabled={(!hasText && !files.length) || oversize !== undefined}
        >
          <span>{text.chat.send}</span>
          <Icon of={CornerDownLeft} />
          <Icon of={ArrowUp} />
        </Button>
      </div>
      {mayAttach && (
        <DropZone
          form={form}
          name={name}
          onFiles={(dropped, sendNow) => {
            attach(dropped);
            if (sendNow) editor.current?.send();
          }}
        />
      )}
    </form>
  );
}

const isBlank = (spans: SpanInput[]) => !plainText(spans).trim();

/** A path has another slash in its first word. A space before the slash also makes it a message. */
const mayBeCommand = (spans: SpanInput[]) => /^\/([^\s/]+(\s|$)|$)/.test(plainText(spans));

/** Browsers call every pasted picture "image.png". This gives it a better name. */
function withPastedName(file: File): File {
  const [, ending] = /^image\.(\w+)$/.exec(file.name) ?? [];
  return ending ? new File([file], nameWithTime(text.message.pastedPicture, ending), { type: file.type }) : file;
}
