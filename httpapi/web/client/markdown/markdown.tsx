import type { ComponentChildren, VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { AnyEmoji, EmojiImage } from "../emoji/image";
import { withDirections } from "../grammar/direction";
import { parse } from "../grammar/parse";
import type { Node } from "../grammar/tree";
import { text } from "../text";
import * as css from "./markdown.module.css";
import { render, type Spans } from "./render";

// biome-ignore lint/complexity/useRegexLiterals: the compiler does not know this flag yet
const onlyEmoji = new RegExp("^(?:\\p{RGI_Emoji}|\\s)+$", "v");
/** Messages that contain only emoji are shown larger, if they are shorter than this. */
const maxLargeEmoji = 60;

function hasLargeEmoji(content: ComponentChildren[]): boolean {
  const isCustom = (part: unknown) => [AnyEmoji, EmojiImage].some((type) => (part as VNode | null)?.type === type);
  const plain = content.map((part) => (typeof part === "string" ? part : isCustom(part) ? "🙂" : "-")).join("");
  return plain.length < maxLargeEmoji && onlyEmoji.test(plain);
}

/** A message with more characters or lines is cut off behind a button, so that it does not delay the others. */
const longest = 3000;
const mostLines = 60;

/**
 * The part of a tree that fits into a multiple of the limits; undefined if all of it fits. Cutting the source instead
 * would open spoilers and code.
 */
export function beginningOf(tree: Node[], multiple = 1): Node[] | undefined {
  let [characters, lines, isCut] = [longest * multiple, mostLines * multiple, false];
  const cut = (nodes: Node[]): Node[] =>
    nodes.flatMap((node) => {
      isCut ||= characters <= 0 || lines <= 0;
      if (isCut) return [];
      if (/^(paragraph|heading|subtext|row|rule|codeBlock)$/.test(node.type)) lines--;
      if (node.children) return { ...node, children: cut(node.children) };
      const { type, text = "" } = node;
      const kept = text.slice(0, characters).split("\n", lines + 1);
      characters -= text.length;
      lines -= kept.length - 1;
      if (type === "time" || type === "emoji" || kept.join("\n") === text) return node;
      isCut = true;
      return { ...node, text: kept.join("\n") };
    });
  const beginning = cut(tree);
  return isCut ? beginning : undefined;
}

/** The text of a message with its mentions. */
export function Markdown({ spans }: { spans: Spans }) {
  const [open, setOpen] = useState(false);
  const tree = useMemo(() => withDirections(parse(spans)), [spans]);
  const beginning = beginningOf(tree, 1.3) && beginningOf(tree); // a few lines more are not worth a button
  if (tree.length === 0) return null;
  // A single paragraph gets no <div>, so that the word "edited" can follow it in the same line.
  if (tree.length === 1 && tree[0]?.type === "paragraph" && !beginning) {
    const content = render(tree[0].children, { spans });
    return (
      <p dir="auto" class={hasLargeEmoji(content) ? css.emoji : css.text}>
        {content}
      </p>
    );
  }
  return (
    <div class={css.text}>
      {render(beginning && !open ? beginning : tree, { spans, dir: "auto" })}
      {beginning && (
        <button type="button" class={css.more} aria-expanded={open} onClick={() => setOpen(!open)}>
          {open ? text.message.showLess : text.message.showAll}
        </button>
      )}
    </div>
  );
}
