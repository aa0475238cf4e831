import type { ComponentChildren, Ref } from "preact";
import { useEffect, useImperativeHandle, useRef, useState } from "preact/hooks";
import { toast } from "../parts/toast";
import { useId } from "../parts/use-id";
import type { Conversation } from "../state/conversation";
import { mentionsIn, plainText, spansOf } from "../state/draft";
import { mentionedIn } from "../state/suggestion";
import type { Span, SpanInput } from "../wire/types";
import { type Choice, Completion, choicesFor, findPrefix, type TypedPrefix, useLoadedChoices } from "./completion";
import * as css from "./editor.module.css";
import { explainOversize } from "./message-limit";

interface Props {
  /** The conversation of the message. Its members and channels can be mentioned. */
  where: Conversation;
  /** The label for screen readers: "Message #general". */
  name: string;
  /** Shown while the box is empty. */
  placeholder?: string;
  /** The first content. */
  initial?: readonly (Span | SpanInput)[];
  /**
   * Called when the user presses Enter. The editor then becomes empty, unless this returns false. With `onCancel` the
   * text stays as well, because the parent component closes the editor.
   */
  onSend: (spans: SpanInput[]) => unknown;
  /** Called when the user presses Escape. */
  onCancel?: () => void;
  onInput?: (spans: SpanInput[]) => void;
  /** Called with pasted files. */
  onFiles?: (files: File[]) => void;
  /** Called when the user presses the arrow up key in an empty editor. */
  onUp?: () => void;
  /** Whether the user may send without text, because there are files. */
  mayBeEmpty?: boolean;
  focus?: boolean;
  control?: Ref<EditorControl>;
  /** Shown above the text. */
  children?: ComponentChildren;
}

/** Lets other components, such as the buttons below an editor, change its text. */
export interface EditorControl {
  send(): void;
  /** Replaces all text without calling `onInput`. */
  fill(spans: readonly SpanInput[]): void;
  /** Inserts text at the cursor. */
  insert(text: string): void;
  /** Puts marks around the selected text: "**" makes it bold. */
  wrap(mark: string): void;
}

/**
 * The text box in which the user writes and edits messages. A chosen mention stays a mention while its text is
 * unchanged.
 */
export function Editor({ where, name, placeholder, initial = [], control, children, ...props }: Props) {
  const box = useRef<HTMLTextAreaElement>(null);
  const mentions = useRef(new Map(mentionsIn(initial)));
  const [text, setText] = useState(() => plainText(initial));
  const [prefix, setPrefix] = useState<TypedPrefix>();
  const [active, setActive] = useState(0);
  const list = useId();
  useLoadedChoices(where, prefix);
  const choices = choicesFor(where, prefix);

  useEffect(() => {
    const element = box.current;
    if (!props.focus || !element) return;
    const before = document.activeElement as HTMLElement | null;
    element.focus();
    element.setSelectionRange(text.length, text.length);
    return () => {
      const lost = document.activeElement === element || document.activeElement === document.body;
      if (lost && before?.isConnected) before.focus();
    };
  }, []);

  const toSpans = (message: string) => spansOf(message, new Map([...mentionedIn(where, message), ...mentions.current]));
  const setContent = (next: string) => {
    setText(next);
    if (next) updatePrefix();
    else setPrefix(undefined); // after sending, the text box still has the old text
    props.onInput?.(toSpans(next));
  };
  /** Finds out whether the user is typing a name, for which the list of choices opens. */
  const updatePrefix = () => {
    const { value = "", selectionStart = 0, selectionEnd } = box.current ?? {};
    const next = selectionStart === selectionEnd ? findPrefix(value.slice(0, selectionStart)) : undefined;
    const isChosen = next && [...mentions.current.keys()].some((name) => value.startsWith(`${name} `, next.from));
    setPrefix(isChosen ? undefined : next);
    if (next?.word !== prefix?.word) setActive(0);
  };
  const send = () => {
    const message = (box.current?.value ?? "").trim();
    if (!message && !props.mayBeEmpty) return;
    const spans = toSpans(message);
    const problem = explainOversize(spans);
    if (problem) toast(problem, "error");
    else if (props.onSend(spans) !== false && !props.onCancel) setContent("");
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
    setContent(element.value);
  };
  const wrap = (mark: string) => {
    const { selectionStart: from = 0, selectionEnd: to = 0 } = box.current ?? {};
    replace(from, to, mark + text.slice(from, to) + mark);
    box.current?.setSelectionRange(from + mark.length, to + mark.length);
  };
  const insert = (added: string) => {
    const { selectionStart: from = 0, selectionEnd: to = 0 } = box.current ?? {};
    replace(from, to, added);
  };
  const choose = ({ insert, span, mention }: Choice) => {
    if (!prefix) return;
    const existing = mentions.current.get(insert);
    const isTaken = existing && existing.userId !== span?.userId; // the text mentions another person with this name
    const label = isTaken && mention?.user ? `@${mention.user.username}` : insert;
    if (span) mentions.current.set(label, { ...span, text: label });
    replace(prefix.from, box.current?.selectionStart ?? 0, `${label} `);
    setPrefix(undefined);
  };
  const fill = (spans: readonly SpanInput[]) => {
    mentions.current = new Map(mentionsIn(spans));
    setText(plainText(spans));
    if (document.hasFocus()) box.current?.focus(); // otherwise the user has changed the draft in another tab
  };
  useImperativeHandle(control ?? null, () => ({ send, fill, insert, wrap }));

  const handleKey = (event: KeyboardEvent) => {
    // Safari marks the last key of a composition only by the key code 229.
    if (event.isComposing || event.keyCode === 229) return; // typed into an input method
    const move = choices.length > 0 && !event.shiftKey && !event.ctrlKey && moves[event.key];
    if (move) {
      event.preventDefault();
      event.stopPropagation();
      const choice = choices[active] ?? choices[0];
      if (move === "close") setPrefix(undefined);
      else if (move !== "choose") setActive((active + move + choices.length) % choices.length);
      else if (choice) choose(choice);
      return;
    }
    const action = actionOf(event, text === "");
    if (!action) return;
    if (action === "cancel" && !props.onCancel) return;
    if (action === "up" && !props.onUp) return;
    event.preventDefault();
    event.stopPropagation();
    if (action === "send") send();
    else if (action === "cancel") props.onCancel?.();
    else if (action === "up") props.onUp?.();
    else wrap(action);
  };
  const handlePaste = (event: ClipboardEvent) => {
    const files = [...(event.clipboardData?.files ?? [])];
    // Office programs copy text together with a picture of the text.
    if (!props.onFiles || files.length === 0 || event.clipboardData?.types.includes("text/plain")) return;
    event.preventDefault();
    props.onFiles(files);
  };
  return (
    <div class={css.editor}>
      {children}
      <textarea
        ref={box}
        rows={1}
        value={text}
        aria-label={name}
        aria-autocomplete="list"
        aria-controls={choices.length > 0 ? list : undefined}
        aria-activedescendant={choices.length > 0 ? `${list}-${active}` : undefined}
        placeholder={placeholder}
        onInput={(event) => setContent(event.currentTarget.value)}
        onKeyDown={handleKey}
        onPaste={handlePaste}
        onClick={updatePrefix}
        onKeyUp={(event) => /^(Arrow|Home|End)/.test(event.key) && choices.length === 0 && updatePrefix()}
        onBlur={() => setPrefix(undefined)}
      />
      {choices.length > 0 && box.current && (
        <Completion id={list} choices={choices} active={active} anchor={box.current} onChoose={choose} />
      )}
    </div>
  );
}

/** What keys do while the list of choices is open. */
const moves: Record<string, "choose" | "close" | 1 | -1> = {
  ArrowDown: 1,
  ArrowUp: -1,
  Enter: "choose",
  Tab: "choose",
  Escape: "close",
};

/** Devices with a keyboard on the screen. There Enter begins a new line, because Shift+Enter is not possible. */
const touchKeyboard = matchMedia("(hover: none) and (pointer: coarse)");

/** What a key does: "send", "cancel" or "up", or the marks that it puts around the selected text. */
function actionOf({ key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent, empty: boolean): string | undefined {
  if (altKey) return undefined;
  if (ctrlKey || metaKey) return { b: "**", i: "*", Enter: "send" }[key];
  if (shiftKey) return undefined;
  if (key === "ArrowUp" && empty) return "up";
  if (key === "Enter" && touchKeyboard.matches) return undefined;
  return { Enter: "send", Escape: "cancel" }[key];
}
