import { parseBlocks } from "./block";
import { extractCode } from "./code";
import { hasFlags, parseLiteral, type Span, textOf } from "./literal";
import { addAtom, allNodes, type Node } from "./tree";

/** Parses the text of a message in linear time. */
export function parse(spans: readonly Span[]): Node[] {
  if (hasFlags(spans)) return parseLiteral(spans);
  const atoms: Node[] = [];
  const parts = spans.map((span, index) =>
    span.type === "PLAINTEXT" ? textOf(span) : addAtom(atoms, { type: "mention", text: textOf(span), span: index }),
  );
  const source = extractCode(parts.join("").replaceAll("\r\n", "\n"), atoms);
  return parseBlocks(source.split("\n"), { atoms, depth: 0 });
}

/** Whether a text ends inside a code block that is not closed yet. */
export const endsInOpenFence = (text: string) =>
  allNodes(parse([{ type: "PLAINTEXT", text: `${text}\n\uFFFD\`\`\`` }])).some(
    (node) => node.type === "codeBlock" && node.text?.endsWith("\uFFFD"),
  );
