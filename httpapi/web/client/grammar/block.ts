import { parseInline } from "./inline";
import type { Node } from "./tree";

interface Context {
  atoms: Node[];
  /** How many quotes and lists are around the lines. */
  depth: number;
}

/** Quotes and lists that are nested deeper than this are text. */
const deepest = 6;

/** Reads the block that begins at a line. Returns it with the index of the line after it. */
type Rule = (lines: string[], at: number, context: Context) => [block: Node, end: number] | undefined;

const rules: Rule[] = [readHeading, readRule, readQuote, readList, readTable];

/** Parses lines. The first `textLines` of them can't begin a block. */
export function parseBlocks(lines: string[], context: Context, textLines = 0): Node[] {
  const blocks: Node[][] = [];
  const lastBars = lines.findLastIndex((line) => line.includes("||"));
  let start = 0; // of the lines that no rule has taken
  let isInSpoiler = false; // a block would end the spoiler, and reveal its text
  for (let at = 0; at < lines.length;) {
    let found: ReturnType<Rule>;
    if (at >= textLines && !(isInSpoiler && at <= lastBars))
      for (const rule of rules) found ??= rule(lines, at, context);
    if (found) {
      blocks.push(paragraphs(lines.slice(start, at), context), [found[0]]);
      start = at = found[1];
    } else if ((lines[at++] ?? "").split("||").length % 2 === 0) isInSpoiler = !isInSpoiler;
  }
  return [...blocks, paragraphs(lines.slice(start), context)].flat();
}

/** Parses lines of text. Code blocks divide them into paragraphs; empty lines don't, so that formats can span them. */
function paragraphs(lines: string[], { atoms }: Context): Node[] {
  const blocks: Node[] = [];
  let children: Node[] = [];
  const endParagraph = () => {
    const [first, last] = [children[0], children.at(-1)];
    if (first?.type === "text") first.text = first.text?.replace(blocks.length > 0 ? /^\s+/ : /^\s*\n/, "");
    if (last?.type === "text") last.text = last.text?.trimEnd();
    children = children.filter(({ type, text }) => type !== "text" || text);
    if (children.length > 0) blocks.push({ type: "paragraph", children });
    children = [];
  };
  for (const node of parseInline(lines.join("\n"), atoms)) {
    if (node.type === "codeBlock") endParagraph();
    (node.type === "codeBlock" ? blocks : children).push(node);
  }
  endParagraph();
  return blocks;
}

/** The index of the first line from `at` on that doesn't belong to a block. */
function endOf(lines: string[], at: number, belongs: (line: string) => boolean): number {
  while (at < lines.length && belongs(lines[at] ?? "")) at++;
  return at;
}

function readHeading(lines: string[], at: number, { atoms }: Context): ReturnType<Rule> {
  const [, signs, title] = /^(#{1,3}|-#) +(\S.*)/s.exec(lines[at] ?? "") ?? [];
  if (!title) return undefined;
  const children = parseInline(title, atoms);
  return [signs === "-#" ? { type: "subtext", children } : { type: "heading", detail: signs, children }, at + 1];
}

function readRule(lines: string[], at: number): ReturnType<Rule> {
  return lines[at]?.match(/^-{3,}$/) && lines.length > 1 ? [{ type: "rule" }, at + 1] : undefined;
}

const quoteMark = /^ {0,3}>(?: |$)/;

function readQuote(lines: string[], at: number, { atoms, depth }: Context): ReturnType<Rule> {
  const [, mark, first = ""] = /^ {0,3}(>|>>>) (.*)/s.exec(lines[at] ?? "") ?? [];
  if (!mark || depth >= deepest) return undefined;
  const end = mark === ">" ? endOf(lines, at, (line) => quoteMark.test(line)) : lines.length;
  const rest = lines.slice(at + 1, end).map((line) => (mark === ">" ? line.replace(quoteMark, "") : line));
  return [{ type: "quote", children: parseBlocks([first, ...rest], { atoms, depth: depth + 1 }) }, end];
}

const itemMark = /^( *)([-*]|\d{1,9}[.)]) +(?=\S)/;
const indentOf = (line = "") => line.search(/[^ ]|$/);
export const isNumbered = (marker = "") => marker.length > 1;

function readList(lines: string[], at: number, { atoms, depth }: Context): ReturnType<Rule> {
  const [, indent, firstMarker] = itemMark.exec(lines[at] ?? "") ?? [];
  if (indent === undefined || depth >= deepest) return undefined;
  const isNested = (line: string) => indentOf(line) > indent.length + 1 && line.trim() !== "";
  const children: Node[] = [];
  for (;;) {
    const line = lines[at] ?? "";
    const [mark, , marker] = itemMark.exec(line) ?? [];
    if (!mark || isNumbered(marker) !== isNumbered(firstMarker)) return [{ type: "list", children }, at];
    const end = endOf(lines, at + 1, isNested);
    const nestedIndent = indentOf(lines[at + 1]);
    const nested = lines.slice(at + 1, end).map((next) => next.slice(Math.min(indentOf(next), nestedIndent)));
    const content = parseBlocks([line.slice(mark.length), ...nested], { atoms, depth: depth + 1 }, 1);
    children.push({ type: "item", detail: marker, children: content });
    at = end;
  }
}

function readTable(lines: string[], at: number, { atoms }: Context): ReturnType<Rule> {
  const [head = "", dashes = ""] = lines.slice(at, at + 2);
  if (!head.includes("|") || !dashes.includes("|")) return undefined;
  const columns = splitRow(dashes);
  if (columns.length === 0 || !columns.every((cell) => /^:?-+:?$/.test(cell))) return undefined;
  const end = endOf(lines, at + 2, (line) => line.includes("|"));
  // In a table, a bar is escaped even in code.
  const unescapeBars = (node: Node) =>
    node.type === "code" ? { ...node, text: node.text?.replaceAll("\\|", "|") } : node;
  const children = [head, ...lines.slice(at + 2, end)].map((line): Node => {
    const cells = splitRow(line);
    return {
      type: "row",
      children: (cells.length > columns.length ? splitRow(line, true) : cells).map((cell) => ({
        type: "cell",
        children: parseInline(cell, atoms).map(unescapeBars),
      })),
    };
  });
  return [{ type: "table", children }, end];
}

/** The cells of a row. Two bars are an empty cell, unless `hasSpoilers` is set. */
function splitRow(line: string, hasSpoilers = false): string[] {
  const cells = [""];
  for (const [token] of line.trim().matchAll(hasSpoilers ? /\\.|\|\||./gs : /\\.|./gs))
    if (token === "|") cells.push("");
    else cells[cells.length - 1] += token;
  return cells.filter((cell, i) => cell || (i > 0 && i < cells.length - 1)).map((cell) => cell.trim());
}
