import { type Node, textNode } from "./tree";

const inlineTypes = ["bold", "italic", "underline", "strike", "link"];

/** A tree as one line without formats: only texts, mentions, emoji and times. Spoilers become dots. */
export function lineOf(tree: readonly Node[]): Node[] {
  const line: Node[] = [];
  let text = ""; // since the last node of the line
  const add = (node: Node) => {
    const { type, children = [] } = node;
    if (type === "mention" || type === "emoji" || type === "time") {
      // Some clients send no space before a mention.
      const before = text || (line.at(-1)?.type === "mention" && line.at(-1)?.text) || "";
      const space = type === "mention" && /[A-Za-z\d•]/.test(before.slice(-1)) ? " " : "";
      line.push(textNode(text + space), node);
      text = "";
    } else if (type === "text" || type === "code") text += node.text;
    else if (type === "spoiler") text += "•••";
    else if (inlineTypes.includes(type)) children.forEach(add);
    else {
      text += ` ${(type === "item" ? node.detail : node.text) ?? ""} `;
      children.forEach(add);
      text += " ";
    }
  };
  tree.forEach(add);
  line.push(textNode(text.trimEnd()));
  return line.map((node, i) =>
    node.type === "text" ? textNode((i > 0 ? node.text : node.text?.trimStart())?.replace(/\s+/g, " ") ?? "") : node,
  );
}
