import type { ComponentChildren } from "preact";
import * as css from "./row-buttons.module.css";

/** The buttons of a row. On phones, two or more share a line below its text. */
export const RowButtons = ({ children }: { children: ComponentChildren }) => (
  <span class={css.buttons}>{children}</span>
);
