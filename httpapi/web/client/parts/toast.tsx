import { signal } from "@preact/signals";
import { X } from "lucide";
import { createPortal } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { isCanceled } from "../sdk/failure";
import { combinationOf } from "../state/key";
import { narrow } from "../state/panel";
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
  const others = toasts.value.filter((toast) => toast.undo || toast.message !== message);
  toasts.value = [...others, { id: ++lastId, message, isError, topic, path }];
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

/** The place for toasts beside a list, which gets shorter for them: in a sidebar, or on phones above the messages. */
export const ToastDock = ({ onPhones = false }) => (narrow.value === onPhones ? <div class={css.dock} /> : null);

/**
 * Puts the toasts where they cover nothing: in the dock, or else in a strip at the top of the window, for which the page
 * and dialogs make room.
 */
function arrange(container: HTMLElement, list: HTMLElement) {
  // No one can reach a button outside of a modal dialog.
  const dialog = [...document.querySelectorAll("dialog:modal")].at(-1);
  const dock = !document.fullscreenElement && document.querySelector(`.${css.dock}`);
  const parent = dialog || dock || document.body;
  if (container.parentNode !== parent) parent.append(container);
  const isStrip = parent !== dock && list.hasChildNodes();
  if (isStrip) list.setAttribute("popover", "manual");
  else list.removeAttribute("popover");
  if (isStrip && !list.matches(":popover-open")) list.showPopover();
  const height = `${isStrip ? list.offsetHeight : 0}px`;
  document.documentElement.style.setProperty("--l-toasts", height);
  // The page behind a dialog stays in place if the toasts will return to the dock.
  document.documentElement.style.setProperty("--l-page-top", dock ? "0px" : height);
}

/** The messages that are shown now, the newest first. */
export function Toasts() {
  const list = useRef<HTMLDivElement>(null);
  const shown = toasts.value;
  const [container] = useState(() => Object.assign(document.createElement("div"), { className: css.container }));
  useLayoutEffect(() => {
    const update = () => list.current && arrange(container, list.current);
    update();
    if (shown.length === 0) return;
    const changes = new MutationObserver(update);
    changes.observe(document.body, { subtree: true, childList: true, attributeFilter: ["open"] });
    addEventListener("resize", update);
    return () => {
      changes.disconnect();
      removeEventListener("resize", update);
    };
  }, [shown]);
  // Screen readers notice only changes that follow the move to a dialog.
  const [announced, setAnnounced] = useState<Toast>();
  useEffect(() => setAnnounced(shown.at(-1)), [shown]);
  return createPortal(
    <>
      <div ref={list} class={css.toasts} data-region={shown.some(({ undo }) => undo) ? "last" : undefined}>
        {[...shown].reverse().map(({ id, message, isError, path, undo }) => (
          <p key={id} class={isError ? css.error : css.info}>
            {path ? (
              <a href={path} onClick={() => close(id)}>
                {message}
              </a>
            ) : (
              <span>{message}</span>
            )}
            {undo && <UndoButton id={id} undo={undo} />}
            <IconButton icon={X} label={text.common.dismissToast} onClick={() => close(id)} />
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
