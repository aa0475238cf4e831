import { type Format, isWord, type Node, textNode } from "./tree";

/** The state of `parseInline`. */
export interface Scan {
  source: string;
  atoms: Node[];
  isLabel: boolean;
  nodes: Node[];
  /** The marks that are not closed yet, oldest first. Each mark is here at most once, which limits the depth. */
  openers: Opener[];
  /** The range of the source that the current rule reads. */
  at: number;
  end: number;
}

interface Opener {
  mark: string;
  /** The index of the node that shows the mark as text, until it is closed. */
  node: number;
  /** The index in the source after its run. */
  end: number;
  /** It has a word on both sides, as in 2**n. */
  isInWord: boolean;
  /** It has a space on both sides, as in a || b. */
  isLoose: boolean;
}

const formats: Record<string, Format> = {
  "*": "italic",
  _: "italic",
  "**": "bold",
  __: "underline",
  "~~": "strike",
  "||": "spoiler",
};

const isSpace = (char: string) => /\s/.test(char);

/** Reads a run such as "**", which closes formats, opens formats, or is text. Returns what remains as text. */
export function readMarks(run: string, scan: Scan): Node {
  const { source, at, end, nodes } = scan;
  const char = run[0] ?? "";
  const before = source[at - 1] ?? "\n";
  const after = source[end] ?? "\n";
  const isSingle = run.length === 1;
  const isFace = before === after && (isSingle ? "^-.;/=@" : "/").includes(before); // ^_^ and a/**/b
  const isPower = char === "*" && (isWord(before) || before === ")") && /\d/.test(after);
  if (isFace || isPower) return textNode(run);

  // Underscores and single stars don't work inside words: snake_case, a*b*c, __init__.py.
  const needsBoundary = char === "_" || isSingle;
  const isLetter = (next = "") => isWord(next) || (char === "_" && /\p{L}/u.test(next));
  const beginsExtension = after === "." && isWord(source[end + 1]);
  const mayClose = !needsBoundary || !(isLetter(after) || after === "(" || (char === "_" && beginsExtension));
  const mayBeSpaced = run.length === 2 && !needsBoundary;
  let left = run.length;
  while (mayClose) {
    const opener = scan.openers.findLast(({ mark }) => mark[0] === char && (mark.length === left || left > 2));
    if (!opener) break;
    const endsPhrase = "\n.,!?)".includes(after) || (isSpace(after) && !opener.isLoose);
    if (isSpace(before) && !(mayBeSpaced && endsPhrase)) break;
    const { length } = opener.mark;
    if (!close(opener, scan)) break;
    left -= length;
  }

  const isOperand = isLetter(before) || ")]".includes(before);
  const mayOpen = isSpace(after)
    ? mayBeSpaced && isSpace(before) && !scan.openers.some(({ mark }) => mark === run)
    : !(needsBoundary && isOperand) && !(isSingle && ("),;/<".includes(after) || beginsExtension));
  if (!mayOpen || left === 0 || left > 3) return textNode(char.repeat(left));
  for (const mark of left === 3 ? [char, char + char] : [char.repeat(left)]) {
    if (formats[mark]) {
      const isInWord = isOperand && (isWord(after) || after === "(");
      const opener = { mark, node: nodes.length, end, isInWord, isLoose: isSpace(after) && before !== "\n" };
      scan.openers = [...scan.openers.filter((other) => other.mark !== mark), opener];
    }
    nodes.push(textNode(mark));
  }
  return textNode("");
}

/** Turns the nodes after an opener into a format. If they are evidently none, it drops the opener and returns false. */
function close(opener: Opener, scan: Scan): boolean {
  const { source, nodes, openers, at, end } = scan;
  const { mark } = opener;
  const index = openers.indexOf(opener);
  const content = source.slice(opener.end, at);
  const after = source[end];
  const joinsWords = opener.isInWord && (isWord(after) || after === "(") && /\s/.test(content); // x**n + y**n
  if (joinsWords || !/[^\s*_]/.test(content)) {
    openers.splice(index, 1);
    return false;
  }
  const [, inner] = openers.splice(index);
  let { node } = opener;
  if (inner?.end === opener.end) {
    // In ***a* b**, the mark that closes first is the inner one.
    nodes[node] = textNode(inner.mark);
    openers.push({ ...inner, node: node++ });
  }
  const children = mergeTexts(nodes.splice(node).slice(1));
  nodes.push({ type: formats[mark] ?? "italic", children });
  return true;
}

/** Joins neighboring texts, and drops empty ones. */
export function mergeTexts(nodes: Node[]): Node[] {
  const merged: Node[] = [];
  for (const node of nodes) {
    const last = merged.at(-1);
    if (node.type === "text" && last?.type === "text") last.text += node.text ?? "";
    else if (node.type !== "text" || node.text) merged.push(node);
  }
  return merged;
}
