import type { ReadonlySignal } from "@preact/signals";
import type { AriaAttributes, ComponentChildren, Ref } from "preact";
import { useEffect, useImperativeHandle, useRef, useState } from "preact/hooks";
import { endsInOpenFence } from "../grammar/parse";
import { toast } from "../parts/toast";
import { useId } from "../parts/use-id";
import type { Conversation } from "../state/conversation";
import { directionOverride } from "../state/direction";
import { plainText } from "../state/draft";
import { type DraftSpan, mentionAt, replaceRange, trimmed, withText } from "../state/draft-span";
import { type Keys, onKeys } from "../state/key";
import { previewMentions } from "../state/mention-lookup";
import { typedNames } from "../state/typed-mention";
import { type Choice, Completion, choicesFor, findPrefix, type TypedPrefix, useLoadedChoices } from "./completion";
import * as css from "./editor.module.css";
import { explainOversize } from "./message-limit";
import { Mirror } from "./mirror";
import { formatAfterPaste } from "./paste";
import { wrapSelection } from "./wrap";

interface Props {
  /** The conversation of the message. Its members and channels can be mentioned. */
  where: Conversation;
  /** The label for screen readers: "Message #general". */
  name: string;
  /** Shown while the box is empty. */
  placeholder?: string;
  /** The first content. */
  initial?: readonly DraftSpan[];
  /**
   * Called when the user presses Enter. The editor then becomes empty, unless this returns false. With `onCancel` the
   * text stays as well, because the parent component closes the editor. `typed` still has its outer white space.
   */
  onSend: (spans: DraftSpan[], typed: readonly DraftSpan[]) => unknown;
  /** Called when the user presses Escape. */
  onCancel?: () => void;
  onInput?: (spans: DraftSpan[]) => void;
  /** Called with pasted files. */
  onFiles?: (files: File[]) => void;
  /** Called when the user presses the arrow up key in an empty editor. */
  onUp?: () => void;
  /** Whether the user may send without text, because there are files. */
  mayBeEmpty?: boolean;
  /** Whether Enter begins a new line, so that only Ctrl+Enter sends. */
  isLong?: boolean;
  focus?: boolean;
  control?: Ref<EditorControl>;
  assistant?: ReadonlySignal<Assistant | undefined>;
  /** Shown above the text. */
  children?: ComponentChildren;
}

/** Replaces an editor's own choices and highlights, while the text is a command. */
export interface Assistant {
  attributes: AriaAttributes;
  /** Gets the keys before the editor does. */
  onKeyDown(event: KeyboardEvent): void;
  /** The content of the mirror. */
  marks: ComponentChildren;
}

/** Lets other components, such as the buttons below an editor, change its text. */
export interface EditorControl {
  box: HTMLTextAreaElement | null;
  send(): void;
  clear(): void;
  /** Replaces a range by a text, which may contain a span at an offset. */
  put(from: number, to: number, text: string, span?: DraftSpan, offset?: number): void;
  /** Replaces all text without calling `onInput`. */
  fill(spans: readonly DraftSpan[]): void;
  /** Inserts text at the cursor. */
  insert(text: string): void;
  /** Puts marks around the selected text: "**" makes it bold. */
  wrap(mark: string): void;
}

/**
 * The text box in which the user writes and edits messages. A chosen mention stays a mention while its text is
 * unchanged. Typed names are still text in what `onSend` gets: `resolveMentions` turns them into mentions.
 */
export function Editor({ where, name, placeholder, initial = [], control, children, ...props }: Props) {
  const box = useRef<HTMLTextAreaElement>(null);
  const mirror = useRef<HTMLDivElement>(null);
  const draft = useRef(initial); // a handler may change it twice before the next render
  const pastesPlain = useRef(false); // a paste event doesn't say which keys are down
  const [, setShown] = useState(initial);
  const text = plainText(draft.current);
  const [prefix, setPrefix] = useState<TypedPrefix>();
  const [active, setActive] = useState(0);
  const list = useId();
  const assistant = props.assistant?.value;
  useLoadedChoices(where, prefix);
  const choices = assistant ? [] : choicesFor(where, prefix);

  useEffect(() => {
    const element = box.current;
    if (!props.focus || !element) return;
    const before = document.activeElement as HTMLElement | null;
    element.focus();
    element.setSelectionRange(text.length, text.length);
    return () => {
      const lost = document.activeElement === element || document.activeElement === document.body;
      if (lost && props.onCancel && before?.isConnected) before.focus();
    };
  }, []);

  const setDraft = (next: DraftSpan[]) => {
    draft.current = next;
    setShown(next);
    if (next.length > 0) updatePrefix();
    else setPrefix(undefined); // after sending, the text box still has the old text
    props.onInput?.(next);
  };
  const readText = ({ value, selectionEnd }: HTMLTextAreaElement) =>
    setDraft(withText(draft.current, value, selectionEnd));
  const isInCodeBlock = () => endsInOpenFence(box.current?.value.slice(0, box.current.selectionStart) ?? "");
  /** Finds out whether the user is typing a name, for which the list of choices opens. */
  const updatePrefix = () => {
    const { value = "", selectionStart = 0, selectionEnd } = box.current ?? {};
    const next = selectionStart === selectionEnd ? findPrefix(value.slice(0, selectionStart)) : undefined;
    setPrefix(next && !mentionAt(draft.current, next.from) && !isInCodeBlock() ? next : undefined);
    if (next?.word !== prefix?.word) setActive(0);
  };
  const send = () => {
    const spans = trimmed(draft.current);
    if (spans.length === 0 && !props.mayBeEmpty) return;
    const problem = explainOversize(previewMentions(where, spans, typedNames(spans)));
    if (problem) toast(problem, "error");
    else if (props.onSend(spans, draft.current) !== false && !props.onCancel) setDraft([]);
    box.current?.focus();
  };
  /** Replaces a part of the text. The browser treats this as typing, so that the user can undo it. */
  const replace = (from: number, to: number, by: string) => {
    const element = box.current;
    if (!element) return;
    element.focus();
    element.setSelectionRange(from, to);
    if (document.execCommand("insertText", false, by)) return; // the browser then reports an input event
    element.setRangeText(by, from, to, "end");
    readText(element);
  };
  const wrap = (mark: string) => {
    const { selectionStart: from = 0, selectionEnd: to = 0 } = box.current ?? {};
    const { spans, changed, selection } = wrapSelection(draft.current, text, from, to, mark);
    replace(changed.start, changed.end, plainText(spans).slice(changed.start, changed.newEnd));
    setDraft(spans); // with the mentions between the marks
    box.current?.setSelectionRange(...selection);
  };
  const insert = (added: string) => {
    const { selectionStart: from = 0, selectionEnd: to = 0 } = box.current ?? {};
    replace(from, to, added);
  };
  const put: EditorControl["put"] = (from, to, by, span, offset = 0) => {
    replace(from, to, by);
    const start = from + offset;
    if (span) setDraft(replaceRange(draft.current, start, start + (span.text?.length ?? 0), span));
  };
  const choose = ({ insert, span }: Choice) => {
    if (!prefix) return;
    put(prefix.from, box.current?.selectionStart ?? 0, `${insert} `, span);
    setPrefix(undefined);
  };
  const fill = (spans: readonly DraftSpan[]) => {
    draft.current = spans;
    setShown(spans);
    if (document.hasFocus()) box.current?.focus(); // otherwise the user has changed the draft in another tab
  };
  const clear = () => setDraft([]);
  useImperativeHandle(control ?? null, () => ({ box: box.current, send, clear, put, fill, insert, wrap }));

  const editingKeys: Keys = {
    Enter: !touchKeyboard.matches && !props.isLong && (() => !isInCodeBlock() && send()),
    "Ctrl+Enter": send,
    "Ctrl+B": () => wrap("**"),
    "Ctrl+I": () => wrap("*"),
    Escape: props.onCancel,
    ArrowUp: text === "" && props.onUp,
  };
  const move = (step: number) => () => setActive((active + step + choices.length) % choices.length);
  const chooseActive = () => {
    const choice = choices[active] ?? choices[0];
    if (choice) choose(choice);
  };
  const choosingKeys: Keys = {
    ArrowDown: move(1),
    ArrowUp: move(-1),
    Enter: chooseActive,
    Tab: chooseActive,
    Escape: () => setPrefix(undefined),
  };
  const handlePaste = (event: ClipboardEvent) => {
    if (box.current && event.clipboardData && !pastesPlain.current && !assistant && !isInCodeBlock())
      formatAfterPaste(box.current, event.clipboardData, replace);
    pastesPlain.current = false;
    const files = [...(event.clipboardData?.files ?? [])];
    // Office programs copy text together with a picture of the text.
    if (!props.onFiles || files.length === 0 || event.clipboardData?.types.includes("text/plain")) return;
    event.preventDefault();
    props.onFiles(files);
  };
  return (
    <div class={css.editor}>
      {children}
      <div class={css.box} data-direction={directionOverride(draft.current)}>
        <Mirror where={where} draft={draft.current} element={mirror} marks={assistant?.marks} />
        <textarea
          ref={box}
          rows={1}
          value={text}
          aria-label={name}
          aria-autocomplete="list"
          aria-controls={choices.length > 0 ? list : undefined}
          aria-activedescendant={choices.length > 0 ? `${list}-${active}` : undefined}
          {...assistant?.attributes}
          placeholder={placeholder}
          onInput={(event) => readText(event.currentTarget)}
          onScroll={({ currentTarget }) => mirror.current?.scrollTo(0, currentTarget.scrollTop)}
          onKeyDown={(event) => {
            pastesPlain.current = event.shiftKey && (event.ctrlKey || event.metaKey) && event.code === "KeyV";
            assistant?.onKeyDown(event);
            onKeys({ ...editingKeys, ...(choices.length > 0 && choosingKeys) })(event);
          }}
          onPaste={handlePaste}
          onClick={updatePrefix}
          onKeyUp={(event) => /^(Arrow|Home|End)/.test(event.key) && choices.length === 0 && updatePrefix()}
          onBlur={() => setPrefix(undefined)}
        />
      </div>
      {choices.length > 0 && box.current && (
        <Completion id={list} choices={choices} active={active} anchor={box.current} onChoose={choose} />
      )}
    </div>
  );
}

/** Devices with a keyboard on the screen. There Enter begins a new line, because Shift+Enter is not possible. */
const touchKeyboard = matchMedia("(hover: none) and (pointer: coarse)");
