import { signal } from "@preact/signals";
import { X } from "lucide";
import { useLayoutEffect, useRef } from "preact/hooks";
import { text } from "../text";
import { explain } from "../text/failure";
import { isCanceled } from "../wire/failure";
import { IconButton } from "./button";
import * as css from "./toast.module.css";

interface Toast {
  id: number;
  message: string;
  isError: boolean;
  topic?: string;
  /** Makes the message a link. */
  path?: string;
}

const toasts = signal<readonly Toast[]>([]);
const durationMs = 6000;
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

/** Shows why something did not work. Use it as `.catch(toastFailure)`. */
export function toastFailure(reason: unknown) {
  if (!isCanceled(reason)) toast(explain(reason), "error");
}

/** The messages that are shown now. */
export function Toasts() {
  const list = useRef<HTMLDivElement>(null);
  const shown = toasts.value;
  useLayoutEffect(() => {
    // The popover that was opened last lies on top. So it opens again, because a dialog may cover it.
    list.current?.hidePopover();
    if (shown.length > 0) list.current?.showPopover();
  }, [shown]);
  return (
    <>
      <div ref={list} popover="manual" class={css.toasts}>
        {shown.map(({ id, message, isError, path }) => (
          <p key={id} class={isError ? css.error : css.info}>
            {path ? (
              <a href={path} onClick={() => close(id)}>
                {message}
              </a>
            ) : (
              <span>{message}</span>
            )}
            <IconButton icon={X} label={text.common.close} onClick={() => close(id)} />
          </p>
        ))}
      </div>
      <p class="hidden" role="status">
        {shown.at(-1)?.message}
      </p>
    </>
  );
}
