import type { ComponentChildren } from "preact";
import { useKeptFocus } from "./kept-focus";
import * as css from "./rows.module.css";

/** A frame with rows below each other, for example settings. */
export const Rows = ({ children }: { children: ComponentChildren }) => (
  <div class={css.rows} {...useKeptFocus<HTMLDivElement>()}>
    {children}
  </div>
);

interface Props {
  title: ComponentChildren;
  hint?: ComponentChildren;
  /** The id of the input to which the title belongs. The hint gets the id "<id>-note". */
  for?: string;
  /** An icon or a picture before the title. */
  start?: ComponentChildren;
  /** Buttons or other controls at the end of the row. */
  children?: ComponentChildren;
}

export const Row = ({ title, hint, for: inputId, start, children }: Props) => (
  <div class={css.row}>
    {start}
    <span class={css.text}>
      {inputId ? <label for={inputId}>{title}</label> : <b>{title}</b>}
      {hint && <small id={inputId && `${inputId}-note`}>{hint}</small>}
    </span>
    {children}
  </div>
);
