import { useMemo } from "preact/hooks";
import { parse } from "../grammar/parse";
import type { Node } from "../grammar/tree";
import { spansOfBotText } from "./bot-spans";
import { Markdown } from "./markdown";
import { render } from "./render";

export function BotText({ source }: { source: string }) {
  return <Markdown spans={useMemo(() => spansOfBotText(source), [source])} />;
}

/** The same for a title. It has no blocks, and no links, because it may be one. */
export function BotTitle({ source }: { source: string }) {
  const spans = spansOfBotText(`. ${source}`.replace(/\s+/g, " ")); // markers count only at the start of a line
  const [paragraph, more] = parse(spans);
  const [first, ...rest] = withoutLinks(paragraph?.children);
  if (more || paragraph?.type !== "paragraph" || !first) return <>{source}</>;
  return <>{render([{ ...first, text: first.text?.slice(2) }, ...rest], { spans })}</>;
}

const withoutLinks = (nodes: readonly Node[] = []): Node[] =>
  nodes.flatMap((node) => {
    const children = node.children && withoutLinks(node.children);
    return node.type === "link" ? (children ?? []) : { ...node, children };
  });
