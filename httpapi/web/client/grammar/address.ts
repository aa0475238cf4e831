import type { Scan } from "./mark";
import { expandAtoms, isWord, type Node, textNode } from "./tree";

/** The characters that end an address. */
const stop = /[\s<>"`„“”«»‹›…，。、！？；：（）「」【】『』《》〈〉〔〕〖〗〘〙〝〞〟［］｛｝＜＞＂｢｣｡､．]/;
/** The last character of a host, before text without spaces. */
const lastOfHost = /[A-Za-z\d][,;:!(]?([^\p{ASCII}\uFDD0])/uy;
const afterHost = /[/?#]/y;
const nextAddress = /www\.|https?:\/\//iy;
/** Shows that the host goes on. AutoMod must see the host at which a browser would arrive. */
const moreOfHost = /@|%[\dA-Fa-f]{2}|\.\p{L}/uy;

/** Reads an address that stands in the text without brackets. It ends where a reader sees it end. */
export function readAddress(scan: Scan): Node | undefined {
  const { source, atoms, at, openers } = scan;
  if (isWord(source[at - 1])) return undefined;
  let end = addressEnd(scan);
  // Punctuation at the end belongs to the sentence, and marks belong to the formats that they can close.
  let closers = openers.map(({ mark }) => mark).join("");
  for (; end > scan.end + 1; end--) {
    const char = source[end - 1] ?? "";
    if (closers.includes(char)) closers = closers.replace(char, "");
    else if (!".,;:!?'‘’|،؟".includes(char)) break;
  }
  scan.end = end;
  const text = expandAtoms(source.slice(at, end), atoms);
  return { type: "link", detail: /^w/i.test(text) ? `https://${text}` : text, children: [textNode(text)] };
}

/**
 * Also finds the end of a host in text without spaces. No top-level domain mixes ASCII with such text, but other labels and
 * paths do: www.abc中文.com, /wiki/Tシャツ.
 */
function addressEnd(scan: Scan): number {
  const { source } = scan;
  let { end } = scan;
  let isInHost = true;
  let hostEnd = 0; // if not 0, where the host ends unless more of it follows
  const read = (pattern: RegExp) => {
    pattern.lastIndex = end;
    return pattern.exec(source);
  };
  for (let brackets = 0; end < source.length; end++) {
    const char = source[end] ?? "";
    if ("([{".includes(char)) brackets++;
    if (stop.test(char) || source.startsWith("||", end) || (")]}".includes(char) && brackets-- === 0)) break;
    if (char === "\uFDD0" && !continuesAddress(scan, end)) break;
    if (!isInHost) continue;
    if (hostEnd && (read(afterHost) || read(nextAddress))) break;
    if (read(afterHost)) isInHost = false;
    else if (read(moreOfHost)) hostEnd = 0;
    else if (!hostEnd && !isWord(read(lastOfHost)?.[1]?.[0] ?? "a")) hostEnd = end + 1;
  }
  return hostEnd || end;
}

/** Whether the atom at an index is part of the address before it, as in example.org/@channel. */
function continuesAddress({ source, atoms }: Scan, at: number): boolean {
  const { type, text } = atoms[Number(source.slice(at + 1, source.indexOf("\uFDD1", at)))] ?? {};
  return type === "mention" && !!text && text[0] !== "<" && !(text[0] === "@" && isWord(source[at - 1]));
}
