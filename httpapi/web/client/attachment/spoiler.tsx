import { signal } from "@preact/signals";
import { EyeOff } from "lucide";
import type { CSSProperties } from "preact";
import { Icon } from "../parts/icon";
import { isSpoiler } from "../state/spoiler";
import { text } from "../text";
import type { ShownFile } from "./size";
import * as css from "./spoiler.module.css";

/** Not the state of a component, because a message that scrolls out of view loses that. */
const revealed = signal<ReadonlySet<string>>(new Set());

export const isCovered = ({ id, filename, cover }: ShownFile) =>
  (!!cover || isSpoiler(filename)) && !revealed.value.has(id);

export function reveal({ id }: ShownFile) {
  revealed.value = new Set([...revealed.peek(), id]);
}

/** Stands in for a spoiler, which isn't loaded until the reader asks for it. */
export function Cover({ file, style }: { file: ShownFile; style?: CSSProperties }) {
  return (
    <button
      type="button"
      class={css.cover}
      style={style}
      aria-label={file.cover ?? text.message.reveal}
      onClick={() => reveal(file)}
    >
      <Icon of={EyeOff} />
      {file.cover ?? text.message.spoilerFile}
    </button>
  );
}
