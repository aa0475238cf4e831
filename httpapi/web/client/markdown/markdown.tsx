import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { text } from "../text";
import { blocks } from "./blocks";
import { type Spans, sourceOf } from "./inline";
import * as css from "./markdown.module.css";

// Markdown is turned into elements, never into HTML source. So messages can't contain HTML of their own.

/** Text that does not match this has no Markdown. */
const marks = /[*_~`|>#[\\\n]|:\/\/|www\.|^\s*(?:[-+]|\d+[.)])\s|\uE000/;

// biome-ignore lint/complexity/useRegexLiterals: the compiler does not know this flag yet
const onlyEmoji = new RegExp("^(?:\\p{RGI_Emoji}|\\s)+$", "v");
/** Messages that contain only emoji are shown larger, if they are shorter than this. */
const maxLargeEmoji = 60;

/** A message with more characters or lines is cut off behind a button, so that it does not delay the others. */
const longest = 3000;
const mostLines = 60;

interface ParagraphProps {
  class?: string;
  children?: ComponentChildren;
}

/** The part of a long message that is shown at first. */
export function beginningOf(source: string): string {
  const beginning = source.slice(0, longest).split("\n", mostLines).join("\n");
  // A spoiler that lost its closing bars would be shown as text.
  const bars = beginning.split("||").length - 1;
  const endsInSpoiler = bars % 2 === 1 && source.includes("||", beginning.length - 1);
  return endsInSpoiler ? beginning.slice(0, beginning.lastIndexOf("||")) : beginning;
}

/** The text of a message with its mentions. */
export function Markdown({ spans }: { spans: Spans }) {
  const [open, setOpen] = useState(false);
  const source = sourceOf(spans);
  if (!source.trim()) return null;
  if (source.length < maxLargeEmoji && onlyEmoji.test(source)) return <p class={css.emoji}>{source}</p>;
  if (source.length < longest && !marks.test(source)) return <p class={css.text}>{source}</p>;

  const beginning = beginningOf(source);
  // A few lines more are not worth a button.
  const long = source.length > 1.3 * beginning.length;
  const shown = blocks((long && !open ? beginning : source).split("\n"), spans);
  const only = shown.length === 1 && !long ? (shown[0] as VNode<ParagraphProps>) : undefined;
  // A single paragraph gets no <div>, so that the word "edited" can follow it in the same line.
  if (only?.type === "p" && !only.props.class) return <p class={css.text}>{only.props.children}</p>;
  return (
    <div class={css.text}>
      {shown}
      {long && (
        <button type="button" class={css.more} aria-expanded={open} onClick={() => setOpen(!open)}>
          {open ? text.message.showLess : text.message.showAll}
        </button>
      )}
    </div>
  );
}
