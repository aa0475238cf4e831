import { readAddress } from "./address";
import { mergeTexts, type Scan } from "./mark";
import { type Node, textNode } from "./tree";

/** What the parser needs of a span. */
export interface Span {
  type?: string;
  text?: string | null;
  bold?: boolean;
  italic?: boolean;
  strikethrough?: boolean;
  code?: boolean;
  literal?: boolean;
}

/** Whether a message has flags and code block spans instead of Markdown, as Semaphore Chat writes them. */
export const hasFlags = (spans: readonly Span[]) =>
  spans.some((s) => s.bold || s.italic || s.strikethrough || s.code || s.literal || s.type === "CODE_BLOCK");

export const textOf = ({ text }: Span) => (text ?? "").replace(/[\uFDD0\uFDD1]/g, "\uFFFD");

/** Parses a message with flags. All characters stay as they are, and only addresses become links. */
export function parseLiteral(spans: readonly Span[]): Node[] {
  const blocks: Node[] = [];
  let paragraph: Node[] = [];
  const endParagraph = () => {
    const nodes = mergeTexts(paragraph);
    const [first, last] = [nodes[0], nodes.at(-1)];
    if (first?.type === "text") first.text = first.text?.replace(/^[\r\n]+/, "");
    if (last?.type === "text") last.text = last.text?.trimEnd();
    const children = mergeTexts(nodes);
    if (children.length > 0) blocks.push({ type: "paragraph", children });
    paragraph = [];
  };
  spans.forEach((span, index) => {
    const text = textOf(span);
    if (span.type === "CODE_BLOCK") {
      endParagraph();
      blocks.push({ type: "codeBlock", text });
      return;
    }
    let nodes: Node[] = span.type === "PLAINTEXT" ? withLinks(text) : [{ type: "mention", text, span: index }];
    if (span.code) nodes = [{ type: "code", text }];
    if (span.strikethrough) nodes = [{ type: "strike", children: nodes }];
    if (span.italic) nodes = [{ type: "italic", children: nodes }];
    if (span.bold) nodes = [{ type: "bold", children: nodes }];
    paragraph.push(...nodes);
  });
  endParagraph();
  return blocks;
}

/** A text in which the addresses are links. */
export function withLinks(source: string): Node[] {
  const nodes: Node[] = [];
  let position = 0;
  for (const { 0: start, index: at } of source.matchAll(/\b(?:https?:\/\/|www\.)(?=[\p{L}\p{N}[])/giu)) {
    const scan: Scan = { source, atoms: [], isLabel: false, nodes: [], openers: [], at, end: at + start.length };
    const link = at >= position && readAddress(scan);
    if (!link) continue;
    nodes.push(textNode(source.slice(position, at)), link);
    position = scan.end;
  }
  return mergeTexts([...nodes, textNode(source.slice(position))]);
}
