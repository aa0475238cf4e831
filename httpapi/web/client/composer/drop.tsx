import { FileText, Image } from "lucide";
import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import { text } from "../text";
import { rich } from "../text/rich";
import * as css from "./drop.module.css";

const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files");

// Otherwise the browser would open a file that is dropped beside a conversation, and leave the page.
for (const name of ["dragover", "drop"] as const)
  addEventListener(name, (event) => hasFiles(event) && event.preventDefault());

interface Props {
  /** The form of the text box. The user can drop files anywhere on its conversation. */
  form: RefObject<HTMLElement | null>;
  /** The name of the conversation. Not set in a thread. */
  name?: string;
  /** `sendNow` is true if the user holds Shift while dropping the files. */
  onFiles: (files: File[], sendNow: boolean) => void;
}

/** Covers a conversation while the user drags files over it. */
export function DropZone({ form, name, onFiles }: Props) {
  const [count, setCount] = useState(0);
  const latestOnFiles = useRef(onFiles);
  latestOnFiles.current = onFiles;

  useEffect(() => {
    const conversation = form.current?.parentElement?.parentElement;
    if (!conversation) return;
    let depth = 0; // the browser reports each nested element that the pointer enters or leaves
    const entered = (event: DragEvent) => {
      if (hasFiles(event) && depth++ === 0) setCount(event.dataTransfer?.items.length ?? 1);
    };
    const left = (event: DragEvent) => {
      if (hasFiles(event) && --depth === 0) setCount(0);
    };
    const dropped = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      depth = 0;
      setCount(0);
      latestOnFiles.current(filesIn(event.dataTransfer), event.shiftKey);
    };
    const stop = new AbortController();
    const options = { signal: stop.signal };
    conversation.addEventListener("dragenter", entered, options);
    conversation.addEventListener("dragleave", left, options);
    conversation.addEventListener("drop", dropped, options);
    return () => stop.abort();
  }, []);

  return count > 0 && <DropCover form={form} name={name} count={count} />;
}

/** Returns the dropped files without folders, which can't be sent. */
function filesIn(transfer: DataTransfer | null): File[] {
  return [...(transfer?.items ?? [])].flatMap((item) =>
    item.kind === "file" && !item.webkitGetAsEntry()?.isDirectory ? (item.getAsFile() ?? []) : [],
  );
}

interface CoverProps {
  form: RefObject<HTMLElement | null>;
  /** The name of the conversation. Not set in a thread. */
  name?: string;
  /** The number of files. */
  count: number;
}

/** Says what happens to the files that the user drags over the conversation of a form. */
function DropCover({ form, name, count }: CoverProps) {
  const cover = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const place = form.current?.parentElement?.parentElement?.getBoundingClientRect();
    if (!cover.current || !place) return;
    const { style } = cover.current;
    [style.left, style.top, style.width, style.height] = [place.left, place.top, place.width, place.height].map(
      (n) => `${n}px`,
    ) as [string, string, string, string];
  }, [count]);

  return (
    <div ref={cover} class={css.cover} role="status">
      <div class={css.inside}>
        <span class={css.cards} aria-hidden="true">
          <i>
            <Icon of={Image} />
          </i>
          <i>
            <Icon of={FileText} />
          </i>
        </span>
        <h2>{name === undefined ? text.message.dropInThread : text.message.dropTitle(name)}</h2>
        <p>{text.message.dropText(count)}</p>
        <small>{rich((slot) => text.message.dropSend(slot(<kbd>{text.find.key.Shift}</kbd>)))}</small>
      </div>
    </div>
  );
}
