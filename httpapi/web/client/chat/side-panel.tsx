import { X } from "lucide";
import type { ComponentChildren } from "preact";
import { IconButton } from "../parts/button";
import { onKeys } from "../state/key";
import { narrow, panel } from "../state/panel";
import { go } from "../state/route";
import { text } from "../text";
import * as css from "./side-panel.module.css";

const close = () => {
  panel.value = undefined;
};

/** Opens the path of a message. On a phone the panel closes, because it would cover the message. */
export function jumpTo(path: string) {
  if (narrow.peek()) close();
  go(path);
}

/** The frame of a list beside a conversation. */
export const SidePanel = ({ title, children }: { title: string; children: ComponentChildren }) => (
  <aside class={css.panel} aria-label={title} onKeyDown={onKeys({ Escape: close })}>
    <header class={css.head}>
      <h2>{title}</h2>
      <IconButton icon={X} label={text.common.close} onClick={close} />
    </header>
    {children}
  </aside>
);
