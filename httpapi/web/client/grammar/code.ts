import { isEyebrow } from "./face";
import { addAtom, expandAtoms, isWord, type Node } from "./tree";

/** Longer runs of backticks are text. This limits how often a search for a closing fence can fail. */
const longestFence = 32;

/** Replaces code by atoms. It comes first, because code may begin anywhere and hides all other markup. */
export function extractCode(source: string, atoms: Node[]): string {
  const openers = /\\\\|\\?`+|(?<=^|\n)~{3,}(?=[\w+#.-]*\n)/g;
  const unclosed = new Set<string>();
  let result = "";
  let position = 0;
  for (let found = openers.exec(source); found; found = openers.exec(source)) {
    const { 0: run, index } = found;
    if (run[0] === "\\" || run.length > longestFence || unclosed.has(run)) continue;
    if (run === "`" && isEyebrow(source, index)) continue;
    const from = index + run.length;
    const isBlock = run.length > 2;
    const end = isBlock ? findFence(source, run, from) : findInlineEnd(source, run, from);
    if (end < 0 && isBlock) unclosed.add(run);
    const code = end < 0 ? "" : expandAtoms(source.slice(from, end), atoms);
    if (!code.trim()) continue;
    const node: Node = isBlock ? codeBlock(code, source, index) : { type: "code", text: unpad(code) };
    result += source.slice(position, index) + addAtom(atoms, node);
    openers.lastIndex = position = end + run.length;
  }
  return result + source.slice(position);
}

/** The index of the closing fence, or -1. Tildes close only at the start of a line. */
function findFence(source: string, fence: string, from: number): number {
  const lineBreak = fence[0] === "~" ? "\n" : "";
  let end = source.indexOf(lineBreak + fence, from);
  if (end < 0) return end;
  end += lineBreak.length;
  while (source[end + fence.length] === fence[0]) end++;
  return end;
}

/** The index of the next run of as many backticks, or -1. It doesn't look past an empty line or into a code block. */
function findInlineEnd(source: string, run: string, from: number): number {
  const stops = /`+|\n+/g;
  stops.lastIndex = from;
  let isFirstLine = true;
  for (let found = stops.exec(source); found; found = stops.exec(source)) {
    const { 0: stop, index } = found;
    if (stop === run) {
      const areApostrophes = [from - 2, from, index - 1, index + 1].every((at) => isWord(source[at])); // don`t, won`t
      return areApostrophes ? -1 : index;
    }
    if (stop === "\n") isFirstLine = false;
    else if (stop[0] === "\n" || (stop.length > 2 && !isFirstLine)) break;
  }
  return -1;
}

/** Removes the spaces that separate backticks in the code from those around it. */
const unpad = (code: string) => (code[0] === " " && code.endsWith(" ") ? code.slice(1, -1) : code);

function codeBlock(code: string, source: string, start: number): Node {
  const [first = "", ...rest] = code.split("\n");
  if (rest.length === 0) return { type: "codeBlock", text: code.trim() };
  // In a quote or list, each line repeats the beginning of the first one.
  const prefix = /^[> ]*/.exec(source.slice(source.lastIndexOf("\n", start) + 1, start))?.[0] ?? "";
  const emptyLine = prefix.trimEnd();
  const lines = rest.map((line) =>
    line.startsWith(prefix) ? line.slice(prefix.length) : line === emptyLine ? "" : line,
  );
  const text = lines.join("\n").trimEnd();
  const language = first.trim();
  if (text && /^[\w+#.-]*$/.test(language)) return { type: "codeBlock", text, detail: language };
  return { type: "codeBlock", text: `${first}\n${text}`.trimEnd() };
}
