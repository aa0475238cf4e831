// The grammar of message text. Package protocol/markdown is the same parser in Go, file by file, and its doc.go describes
// the dialect. Both are tested against protocol/markdown/testdata/cases.json, so change them together.

export type Format = "bold" | "italic" | "underline" | "strike" | "spoiler";
type Block = "paragraph" | "heading" | "subtext" | "quote" | "list" | "item" | "table" | "row" | "cell" | "rule";

export interface Node {
  type: Block | Format | "text" | "code" | "codeBlock" | "link" | "mention" | "emoji" | "time";
  /** The content of text, code and a mention; the name of an emoji; the seconds since 1970 of a time. */
  text?: string;
  /** A link's address, a code block's language, an item's marker, a heading's "#" signs, or a time's style. */
  detail?: string;
  /** For a mention: the index of its span. */
  span?: number;
  /** For a link: its address is in angle brackets. */
  noPreview?: boolean;
  children?: Node[];
}

export const textNode = (text: string): Node => ({ type: "text", text });

/** All nodes of a tree in the order of the text, each before its children. */
export const allNodes = (nodes: readonly Node[] = []): Node[] =>
  nodes.flatMap((node) => [node, ...allNodes(node.children)]);

/**
 * Mentions and code are atoms: no other rule looks into them. In the source, an atom is its index between two code points
 * that Unicode reserves for such internal use.
 */
export const addAtom = (atoms: Node[], node: Node) => `\uFDD0${atoms.push(node) - 1}\uFDD1`;

/** Replaces the atoms in a source by their text. */
export const expandAtoms = (source: string, atoms: readonly Node[]) =>
  source.replace(/\uFDD0(\d+)\uFDD1/g, (_, index) => atoms[index]?.text ?? "");

/** Whether a character belongs to a word. Scripts without spaces don't count, because there marks touch letters. */
export const isWord = (char = "") => /(?![\u0E00-\u0EFF\u2000-\uFFFF])[\p{L}\p{N}\p{M}]/u.test(char);
