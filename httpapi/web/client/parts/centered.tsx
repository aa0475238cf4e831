import type { ComponentChildren } from "preact";
import * as css from "./centered.module.css";

/** A short text in the middle of an empty page. */
export const Centered = ({ children }: { children: ComponentChildren }) => <div class={css.centered}>{children}</div>;
