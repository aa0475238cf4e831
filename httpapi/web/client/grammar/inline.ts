import { readAddress } from "./address";
import { faceShape, faceWithMarks, isFace } from "./face";
import { mergeTexts, readMarks, type Scan } from "./mark";
import { expandAtoms, isWord, type Node, textNode } from "./tree";

/**
 * Reads what its pattern has matched at `scan.at`. Returns the node, or undefined if the match is no markup after all. It
 * may move `scan.end`, which is the end of the match.
 */
type Rule = [pattern: RegExp, read: (match: string[], scan: Scan) => Node | undefined];

/** The first characters of all rules. */
const starts = /[\\\uFDD0[<:*_~|(（]|https?:|www\./gi;

const rules: Rule[] = [
  [faceWithMarks, ([all = ""]) => textNode(all)],
  [faceShape, ([all = ""]) => (isFace(all) ? textNode(all) : undefined)],
  // A Windows path without the marks at its end.
  [/(?<=(?:^|\W)[A-Za-z]:)\\(?:[^\s|\uFDD0]*[^\s|\uFDD0*_~])?/y, ([all = ""]) => textNode(all)],
  // A backslash escapes only what could be markup in its place.
  [
    /\\([*_~|`[\]<@#:]|\\(?=[!-/:-@[-`{-~\uFDD0])|(?<=\]\\)\(|(?<=(?:^|\n) *\\)[-+>]|(?<=(?:^|\n)\d+\\)[.)])/y,
    ([, char = ""]) => textNode(char),
  ],
  [/(\\?)\uFDD0(\d+)\uFDD1/y, readAtom],
  [
    /\[((?:[^[\]\n]|\[[^[\]\n]*\])+)\]\((?:<((?:https?:\/\/|mailto:)[^\s<>]+)>|((?:https?:\/\/|mailto:)(?:[^\s<>()]|\([^\s<>()]*\))+))(?: "[^"\n]*")?\)/iy,
    ([, label = "", bracketed, address], scan) =>
      label.trim() ? link(scan, bracketed ?? address, !!bracketed, label) : undefined,
  ],
  [/<((?:https?:\/\/|mailto:)[^\s<>]+)>/iy, ([, address], scan) => link(scan, address, true)],
  [/<t:(-?\d{1,11})(?::([tTdDfFRsS]))?>/y, ([, text, detail = "f"]) => ({ type: "time", text, detail })],
  [/(?:https?:\/\/|www\.)(?=[\p{L}\p{N}[])/iuy, (_, scan) => (scan.isLabel ? undefined : readAddress(scan))],
  [/:([\p{L}\p{N}+-][\p{L}\p{M}\p{N}_+-]{0,63}):(?!\/\/)/uy, readEmoji],
  [/\*+|_+|~+|\|+/y, ([run = ""], scan) => readMarks(run, scan)],
];

/** Parses a paragraph, or the label of a link. */
export function parseInline(source: string, atoms: Node[], isLabel = false): Node[] {
  const scan: Scan = { source, atoms, isLabel, nodes: [], openers: [], at: 0, end: 0 };
  const search = new RegExp(starts);
  let position = 0; // of the text that is not in a node yet
  for (let found = search.exec(source); found; found = search.exec(source)) {
    scan.nodes.push(textNode(source.slice(position, found.index)));
    position = scan.at = found.index;
    for (const [pattern, read] of rules) {
      pattern.lastIndex = position;
      const match = pattern.exec(source);
      scan.end = pattern.lastIndex;
      const node = match && read(match, scan);
      if (!node) continue;
      scan.nodes.push(node);
      search.lastIndex = position = scan.end;
      break;
    }
  }
  return mergeTexts([...scan.nodes, textNode(source.slice(position))]);
}

function readAtom([, backslash, index]: string[], { atoms, isLabel }: Scan): Node | undefined {
  const atom = atoms[Number(index)];
  if (atom?.type !== "mention") return backslash ? undefined : atom;
  return backslash || isLabel ? textNode(atom.text ?? "") : atom;
}

function link({ atoms, isLabel }: Scan, written = "", noPreview: boolean, label?: string): Node | undefined {
  if (isLabel) return undefined;
  const detail = expandAtoms(written, atoms);
  return { type: "link", detail, noPreview, children: label ? parseInline(label, atoms, true) : [textNode(detail)] };
}

function readEmoji([, text = ""]: string[], { source, at, end, nodes }: Scan): Node | undefined {
  const before = source[at - 1] ?? "";
  const followsEmoji = nodes.at(-2)?.type === "emoji" && !nodes.at(-1)?.text;
  // 10:100:5, a:b:c and std::x::y have no emoji.
  const isShort = /^\p{ASCII}$/u.test(text);
  const isText = isWord(source[end]) || (/[\d:]/.test(before) && !followsEmoji) || (isWord(before) && isShort);
  return isText ? undefined : { type: "emoji", text };
}
