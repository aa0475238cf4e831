import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { text } from "../text";
import * as css from "./markdown.module.css";

/** Text that is hidden until the user clicks on it. */
export function Spoiler({ children }: { children: ComponentChildren }) {
  const [open, setOpen] = useState(false);
  if (open)
    return (
      <span class={css.open} data-spoiler>
        {children}
      </span>
    );
  return (
    <button
      type="button"
      class={css.spoiler}
      data-spoiler
      aria-label={text.message.reveal}
      onClick={() => setOpen(true)}
    >
      <span aria-hidden="true">{children}</span>
    </button>
  );
}
