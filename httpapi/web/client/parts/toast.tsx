import { signal } from "@preact/signals";
import { X } from "lucide";
import { createPortal } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { isCanceled } from "../sdk/failure";
import { combinationOf } from "../state/key";
import { keyNamesOf } from "../state/shortcut";
import { text } from "../text";
import { explain } from "../text/failure";
import { Button, IconButton } from "./button";
import * as css from "./toast.module.css";

interface Toast {
  id: number;
  message: string;
  isError: boolean;
  topic?: string;
  /** Makes the message a link. */
  path?: string;
  undo?: () => void;
}

const toasts = signal<readonly Toast[]>([]);
const durationMs = 6000;
const undoDurationMs = 15_000;
const undoKeys = "Ctrl+Z";
let lastId = 0;

const close = (id: number) => {
  toasts.value = toasts.value.filter((toast) => toast.id !== id);
};

function open(message: string, isError: boolean, topic?: string, path?: string) {
  toasts.value = [...toasts.value, { id: ++lastId, message, isError, topic, path }];
  return lastId;
}

/** Shows a short message for a few seconds. */
export function toast(message: string, kind: "info" | "error" = "info") {
  setTimeout(close, durationMs, open(message, kind === "error"));
}

export function closeToastAbout(topic: string) {
  toasts.value = toasts.value.filter((toast) => toast.topic !== topic);
}

/** Like `toast`, but it waits for a user who is in another app. It replaces an earlier message on the same topic. */
export function toastUntilSeen(message: string, topic = message, path?: string) {
  closeToastAbout(topic);
  const id = open(message, false, topic, path);
  const closeSoon = () => setTimeout(close, durationMs, id);
  if (document.hasFocus()) closeSoon();
  else addEventListener("focus", closeSoon, { once: true });
}

/** Shows a message with an Undo button, in place of earlier ones. It stays while the user points at it or has focused it. */
export function toastWithUndo(message: string, undo: () => void) {
  const id = ++lastId;
  toasts.value = [{ id, message, isError: false, undo }];
  const closeUnlessUsed = () => {
    if (document.querySelector(`.${css.toasts}:is(:hover, :focus-within)`)) setTimeout(closeUnlessUsed, durationMs);
    else close(id);
  };
  setTimeout(closeUnlessUsed, undoDurationMs);
}

/** Shows why something did not work. Use it as `.catch(toastFailure)`. */
export function toastFailure(reason: unknown) {
  if (!isCanceled(reason)) toast(explain(reason), "error");
}

/** The messages that are shown now. */
export function Toasts() {
  const list = useRef<HTMLDivElement>(null);
  const shown = toasts.value;
  const [container] = useState(() => Object.assign(document.createElement("div"), { className: css.container }));
  useLayoutEffect(() => {
    const hasUndo = shown.some(({ undo }) => undo);
    const raise = () => {
      // No one can reach a button outside of a modal dialog.
      const parent = (hasUndo && [...document.querySelectorAll("dialog:modal")].at(-1)) || document.body;
      if (container.parentNode !== parent) parent.append(container);
      else if (container.contains(document.activeElement)) return;
      // The popover that was opened last lies on top. So it opens again, because a dialog may cover it.
      list.current?.hidePopover();
      if (shown.length > 0) list.current?.showPopover();
    };
    raise();
    const dialogs = new MutationObserver((changes) => {
      if (!container.isConnected || changes.some(({ attributeName }) => attributeName)) raise();
    });
    if (hasUndo) dialogs.observe(document.body, { subtree: true, childList: true, attributeFilter: ["open"] });
    return () => dialogs.disconnect();
  }, [shown]);
  // Screen readers notice only changes that follow the move to a dialog.
  const [announced, setAnnounced] = useState<Toast>();
  useEffect(() => setAnnounced(shown.at(-1)), [shown]);
  return createPortal(
    <>
      <div ref={list} popover="manual" class={css.toasts} data-region={shown.some(({ undo }) => undo) || undefined}>
        {shown.map(({ id, message, isError, path, undo }) => (
          <p key={id} class={isError ? css.error : css.info}>
            {path ? (
              <a href={path} onClick={() => close(id)}>
                {message}
              </a>
            ) : (
              <span>{message}</span>
            )}
            {undo && <UndoButton id={id} undo={undo} />}
            <IconButton icon={X} label={text.common.close} onClick={() => close(id)} />
          </p>
        ))}
      </div>
      <p class="hidden" role="status">
        {announced?.message}
        {announced?.undo && ` ${text.trash.undoKeys(keyNamesOf(undoKeys).join("+"))}`}
      </p>
    </>,
    container,
  );
}

function UndoButton({ id, undo }: { id: number; undo: () => void }) {
  const previousFocus = useRef<EventTarget | null>(null);
  const run = () => {
    close(id);
    (previousFocus.current as HTMLElement | null)?.focus();
    undo();
  };
  useLayoutEffect(() => {
    const handleKey = (event: KeyboardEvent) => {
      if (combinationOf(event) !== undoKeys) return;
      event.preventDefault();
      run();
    };
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    addEventListener("keydown", handleKey, options);
    // Once the user types, the keys undo the typing.
    addEventListener("input", () => listeners.abort(), options);
    return () => listeners.abort();
  }, []);
  const rememberFocus = ({ relatedTarget }: FocusEvent) => {
    previousFocus.current ??= relatedTarget;
  };
  return (
    <Button size="small" title={keyNamesOf(undoKeys).join("+")} onFocus={rememberFocus} onClick={run}>
      {text.trash.undoButton}
    </Button>
  );
}
