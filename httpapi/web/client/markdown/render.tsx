import type { ComponentChildren } from "preact";
import { AnyEmoji, EmojiImage } from "../emoji/image";
import { isNumbered } from "../grammar/block";
import { allNodes, type Node } from "../grammar/tree";
import type { Span, SpanInput } from "../sdk/types";
import { customEmoji, reactionOf } from "../state/emoji";
import { CodeBlock } from "./code";
import { emojiByName, emojiText } from "./emoji";
import { Link } from "./link";
import * as css from "./markdown.module.css";
import { Mention } from "./mention";
import { Spoiler } from "./spoiler";
import { Time } from "./time";

// A tree is turned into elements, never into HTML source. So messages can't contain HTML of their own.

export type Spans = readonly (Span | SpanInput)[];

interface Context {
  spans: Spans;
  /**
   * Set for the outermost blocks, whose first letter decides on which side their markers are. Browsers would skip the
   * letters of inner blocks that had a direction of their own.
   */
  dir?: "auto";
  /** Set for the cells in the first row of a table. */
  isHeader?: boolean;
  /** Set in a list item, whose text must share a line with its marker to be copied as one. */
  isInItem?: boolean;
}

type View = (content: ComponentChildren[], node: Node, context: Context) => ComponentChildren;

const views: Record<Node["type"], View> = {
  paragraph: (content, _, { isInItem }) => (isInItem ? <span>{content}</span> : <p>{content}</p>),
  heading: (content, { detail }) => <p class={detail === "#" ? css.large : css.heading}>{content}</p>,
  subtext: (content) => <p class={css.subtext}>{content}</p>,
  quote: (content, _, { dir }) => <blockquote dir={dir}>{content}</blockquote>,
  list: (content, { children }, { dir }) =>
    isNumbered(children?.[0]?.detail) ? <ol dir={dir}>{content}</ol> : <ul dir={dir}>{content}</ul>,
  item: (content, { detail }) => (
    <li>
      <span data-marker>{isNumbered(detail) ? `${detail} ` : "• "}</span>
      {content}
    </li>
  ),
  table: ([head, ...rows], _, { dir }) => (
    <div class={css.wide} dir={dir}>
      <table>
        <thead>{head}</thead>
        <tbody>{rows}</tbody>
      </table>
    </div>
  ),
  row: (content) => <tr>{content}</tr>,
  cell: (content, _, { isHeader }) => (isHeader ? <th>{content}</th> : <td>{content}</td>),
  rule: () => <hr />,
  codeBlock: (_, { text = "", detail }) => <CodeBlock code={text} language={detail} />,
  text: (_, { text }) => text,
  bold: (content) => <strong>{content}</strong>,
  italic: (content) => <em>{content}</em>,
  underline: (content) => <u>{content}</u>,
  strike: (content) => <del>{content}</del>,
  spoiler: (content) => <Spoiler>{content}</Spoiler>,
  code: (_, { text }) => <code>{text}</code>,
  link: (content, { detail = "", children }) => (
    <Link to={detail} text={textOf(children)}>
      {content}
    </Link>
  ),
  mention(_, node, { spans }) {
    const span = spans[node.span ?? 0];
    if (span?.type !== "EMOJI") return span && <Mention span={span} />;
    return <AnyEmoji emoji={reactionOf(span.emojiId ?? "")} fallback={span.text} />;
  },
  // Topics, unsent messages and clients without EMOJI spans have only the name of a custom emoji.
  emoji(_, { text = "" }) {
    const custom = emojiByName.value?.has(text) === false && customEmoji(`:${text}:`);
    return custom ? <EmojiImage emoji={custom} /> : emojiText(text);
  },
  time: (_, node) => <Time node={node} />,
};

export const render = (nodes: readonly Node[] = [], context: Context): ComponentChildren[] =>
  nodes.map((node, i) => {
    const content = render(node.children, {
      spans: context.spans,
      isHeader: node.type === "row" && i === 0,
      isInItem: node.type === "item",
    });
    return views[node.type](content, node, context);
  });

const textOf = (nodes?: Node[]) =>
  allNodes(nodes)
    .map(({ text }) => text)
    .join("");
