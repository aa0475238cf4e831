import { lineOf } from "../grammar/line";
import { parse } from "../grammar/parse";
import { allNodes, type Node } from "../grammar/tree";
import { directionOverride } from "../state/direction";
import { roleName, roleSummaries } from "../state/member-role";
import { mentionText } from "../state/mention";
import { openCommunity } from "../state/nickname";
import { spansOfBotText } from "./bot-spans";
import { emojiText } from "./emoji";
import { render, type Spans } from "./render";
import { timeText } from "./time";

/** The last span may describe embeds, and then it has their mentions as IDs. */
const withEmbedMentions = (spans: Spans): Spans =>
  spans.flatMap((span, i) =>
    i === spans.length - 1 && span.type === "PLAINTEXT" && /<[@#:a]/.test(span.text ?? "")
      ? spansOfBotText(span.text ?? "").map((part) => ({ ...span, ...part }))
      : span,
  );

/** How a mention is shown now, with its sign. */
export function shownMention(mention: Spans[number], communityId: string | null = openCommunity.value ?? null) {
  const role =
    mention.roleId && communityId && roleSummaries(communityId).value?.find(({ id }) => id === mention.roleId);
  return role ? `@${roleName(role)}` : mentionText(mention, communityId);
}

/** The text of a message as it was written, with the names that are shown now. */
export const sourceText = (spans: Spans) =>
  withEmbedMentions(spans)
    .map((span) => (span.type === "PLAINTEXT" || span.type === "CODE_BLOCK" ? span.text : shownMention(span)))
    .join("");

function textOf(node: Node, spans: Spans, communityId?: string | null) {
  const mention = spans[node.span ?? -1];
  if (mention) return shownMention(mention, communityId);
  if (node.type === "emoji") return emojiText(node.text);
  return node.type === "time" ? timeText(node) : node.text;
}

/** A line has no elements for code. So beside right-to-left text, Unicode's isolates keep its direction. */
function parseForLine(spans: Spans): Node[] {
  const tree = parse(spans);
  if (spans.some(({ text }) => /[\p{sc=Hebrew}\p{sc=Arabic}]/u.test(text ?? "")))
    for (const node of allNodes(tree)) if (node.type.startsWith("code")) node.text = `\u2066${node.text}\u2069`;
  return tree;
}

/** An invisible character that gives a line its message's direction, if a mention at its start would turn it around. */
function directionMark(line: ReturnType<typeof lineOf>, spans: Spans, communityId?: string | null) {
  const direction = directionOverride(
    line.map((node) => ({ type: spans[node.span ?? -1]?.type ?? "PLAINTEXT", text: textOf(node, spans, communityId) })),
  );
  return direction ? { ltr: "\u200e", rtl: "\u200f" }[direction] : "";
}

/** The text of a message in one line, without formats. Spoilers are replaced by dots. */
export function excerpt(written: Spans, communityId?: string | null) {
  const spans = withEmbedMentions(written);
  const line = lineOf(parseForLine(spans));
  return directionMark(line, spans, communityId) + line.map((node) => textOf(node, spans, communityId)).join("");
}

/** The same with the pictures of custom emoji; undefined if the message has no text. */
export function excerptWithEmoji(written: Spans, communityId?: string | null) {
  const spans = withEmbedMentions(written);
  const line = lineOf(parseForLine(spans));
  const parts = line.map((node) =>
    node.type === "emoji" || spans[node.span ?? -1]?.type === "EMOJI"
      ? render([node], { spans })
      : textOf(node, spans, communityId),
  );
  return parts.some(Boolean) ? [directionMark(line, spans, communityId), ...parts] : undefined;
}
