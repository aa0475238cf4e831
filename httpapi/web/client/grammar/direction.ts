import { mergeTexts } from "./mark";
import { rightToLeft } from "./right-to-left";
import { type Node, textNode } from "./tree";

/**
 * Whether a line reads from right to left, although browsers conclude the opposite from its first letter. Two in five words
 * are enough, because such sentences often have several Latin names, while the reverse is rare.
 */
export function needsMark(line: string): boolean {
  if (!rightToLeft.test(line)) return false;
  const words = [...line.matchAll(/(\p{L})\S*/gu)].map(([, first = ""]) => rightToLeft.test(first));
  return words[0] === false && words.filter(Boolean).length * 5 >= words.length * 2;
}

/** The mark is invisible, and counts as the first letter of a line. */
const markFor = (line = "") => (needsMark(line) ? "\u200f" : "");

/** A line of plain text that browsers show from right to left if it is Arabic or Hebrew, but begins with a Latin word. */
export const withDirection = (line = "") => markFor(line) + line;

/** The same for each line of some blocks. Links, code and mentions don't count. */
export const withDirections = (blocks: readonly Node[]): Node[] =>
  blocks.map((block) => {
    const change = /^(paragraph|heading|subtext|cell)$/.test(block.type) ? withMarkedLines : withDirections;
    return block.children ? { ...block, children: change(block.children) } : block;
  });

function withMarkedLines(nodes: readonly Node[]): Node[] {
  let words = "";
  mapTexts(nodes, (text) => {
    words += text;
    return text;
  });
  if (!rightToLeft.test(words)) return [...nodes];
  const marks = words.split("\n").map(markFor).reverse();
  const first = textNode(marks.pop() ?? "");
  return mergeTexts([first, ...mapTexts(nodes, (text) => text.replace(/\n/g, () => `\n${marks.pop()}`))]);
}

/** A copy of nodes with changed texts, except in links. */
const mapTexts = (nodes: readonly Node[], change: (text: string) => string): Node[] =>
  nodes.map((node) => {
    if (node.type === "text") return textNode(change(node.text ?? ""));
    return node.children && node.type !== "link" ? { ...node, children: mapTexts(node.children, change) } : node;
  });
