// This file loads on demand. It imports nothing, because code that it shared with the first load would be one more request.

/** Stands for a line break between blocks. Several in a row are one. */
const boundary = "\uFDD0";
const blocks = "p, div, li, ul, ol, dt, dd, tr, table, section, article, figure, hr";
const unseen = "script, title, svg, select, textarea, [hidden], [data-link-host]";
const codeFont = /mono\b|monospace|menlo|monaco|consolas|courier/i;

interface Context {
  /** The marks around the current node. */
  marks: string[];
  keepsNewlines?: boolean;
  /** Collects the elements that have become Markdown. */
  formatted: Element[];
}

/** The Markdown for copied HTML; undefined if its plain text is as good, as from an editor, terminal or spreadsheet. */
export function markdownOfHtml(html: string): string | undefined {
  if (html.includes("Cocoa HTML Writer") && codeFont.test(html)) return undefined; // macOS's terminals
  const { body } = new DOMParser().parseFromString(withInertStyles(html), "text/html");
  for (const element of body.querySelectorAll(unseen)) element.remove();
  const all = body.textContent.trim();
  const isAll = (element: Element) => element.textContent.trim() === all;
  const isOnlyCells = (table: Element) => isAll(table) && !table.querySelector("li, a[href], [data-spoiler]");
  if ([...body.querySelectorAll("table")].some(isOnlyCells)) return undefined;
  const context: Context = { marks: [], formatted: [] };
  const markdown = joinBlocks(convert(body, context));
  // Words that were copied out of a heading or a bold line are only words.
  return context.formatted.some((element) => element.matches("a, [data-spoiler]") || !isAll(element))
    ? markdown
    : undefined;
}

/** The page's content security policy forbids inline styles even in a document that is never shown. */
const withInertStyles = (html: string) =>
  html
    .replace(/<style\b.*?(<\/style>|$)/gis, "")
    .replace(/<\w[^<>]*>/g, (tag) => tag.replace(/\sstyle=/i, " data-style="));

function styleOf(element: Element, property: string): string {
  const declarations = (element.getAttribute("data-style") ?? "").split(";").map((one) => one.split(":"));
  return declarations.findLast(([name]) => name?.trim() === property)?.[1]?.trim() ?? "";
}

/** Spaces around a boundary only lay out the HTML source. Indentation consists of no-break spaces until the end. */
const linesOf = (text: string) =>
  text
    .split(boundary)
    .map((block) => block.replace(/ +/g, " ").replace(/^ | $/g, ""))
    .filter(Boolean)
    .flatMap((block) => block.replace(/\n$/, "").split(/ ?\n ?/));

const joinBlocks = (text: string) =>
  linesOf(text)
    .join("\n")
    .replaceAll("\u00A0", " ")
    .replace(/^[^\S\t]+/, "")
    .trimEnd(); // a tab is an empty cell
const asBlock = (text: string) => boundary + text + boundary;
const indent = (levels: number) => "\u00A0\u00A0".repeat(Math.min(Math.max(levels, 0), 6));

function convert(node: Node, context: Context): string {
  if (node instanceof Text) return escapeMarks(context.keepsNewlines ? node.data : node.data.replace(/[\t\r\n]/g, " "));
  if (!(node instanceof Element) || styleOf(node, "display") === "none") return "";
  if (node.matches("br")) return "\n";
  if (node.matches("img")) return /^(:[\p{L}\p{M}\p{N}_]+:|\P{L}+)$/u.exec(node.getAttribute("alt") ?? "")?.[0] ?? ""; // only emoji
  if (styleOf(node, "mso-list") === "Ignore" || node.matches("[data-marker]")) return "";
  if (isCode(node)) return convertCode(node, context);
  const added = marksOf(node).filter((mark) => !context.marks.includes(mark));
  const isHeading = /^H\d$/.test(node.tagName);
  const inner = {
    ...context,
    marks: [...context.marks, ...added, ...(isHeading ? ["**"] : [])],
    keepsNewlines: context.keepsNewlines || /white-space[\w-]*: ?pre/.test(node.getAttribute("data-style") ?? ""),
  };
  const content = [...node.childNodes].map((child) => convert(child, inner)).reduce(append, "");
  const marked = isHeading ? content : added.reduce((text, mark) => surround(text, mark, mark), content);
  const result = joinBlocks(content) ? withStructure(node, marked) : content;
  if (result !== content) context.formatted.push(node);
  if (node.matches("sup") && /^[-−]?\d+$/.test(result)) return `^${result}`;
  if (node.matches("td, th") && node.querySelector("li, table, p + p")) return asBlock(result); // a layout, as in email
  if (node.matches("td, th")) return linesOf(result).join(" ") + (node.nextElementSibling ? "\t" : "");
  return node.matches(blocks) ? asBlock(result) : result;
}

/** Documents split a bold phrase into several elements, whose marks must not touch. */
function append(text: string, next: string): string {
  const mark = /^(\*+|~~)/.exec(next)?.[0];
  const isContinued = mark && mark === /(?<![\\*])(\*+|~~)$/.exec(text.slice(-4))?.[0];
  return isContinued ? text.slice(0, -mark.length) + next.slice(mark.length) : text + next;
}

/** Escapes what could become a format, but not in addresses or in names such as snake_case. */
const escapeMarks = (text: string) =>
  text.replace(
    /((?:https?:\/\/|www\.|@)\S+)|[*`]|\b_+|(?<!_)_+\b|~(?=~)|\|(?=\|)/g,
    (all, kept) => kept ?? all.replace(/./g, "\\$&"),
  );

const wordCharacter = /[\p{L}\p{N}]/u;

/** Within a word, the marks for italics would show as asterisks. */
const isInWord = ({ previousSibling, textContent, nextSibling }: Element) =>
  [
    [previousSibling?.textContent?.at(-1), textContent.at(0)],
    [textContent.at(-1), nextSibling?.textContent?.at(0)],
  ].some((pair) => pair.every((character = "") => wordCharacter.test(character)));

function marksOf(element: Element): string[] {
  const weight = styleOf(element, "font-weight"); // Google Docs puts everything into a <b> of normal weight
  return [
    (weight ? /^(bold|[6-9]\d\d)/.test(weight) : element.matches("b, strong")) && "**",
    (element.matches("i, em") || styleOf(element, "font-style") === "italic") && !isInWord(element) && "*",
    (element.matches("s, del, strike") || styleOf(element, "text-decoration").includes("line-through")) && "~~",
    element.matches("[data-spoiler]") && "||",
  ].filter((mark) => mark !== false);
}

/** Surrounds the text of each line, without its list marker and outer spaces. */
const surround = (text: string, start: string, end: string) =>
  text.replace(
    /((?:(?:-|\d+\.|#+|>) )*)([^\s\uFDD0](?:[^\n\uFDD0]*[^\s\uFDD0])?)/g,
    (_, marker, words) => marker + start + words + end,
  );

function withStructure(element: Element, content: string): string {
  const lines = linesOf(content);
  const level = Number(/^H(\d)$/.exec(element.tagName)?.[1]);
  if (level) return asBlock(`${"#".repeat(Math.min(level, 3))} ${lines.join(" ")}`);
  if (element.matches("blockquote")) return asBlock(lines.map((line) => `> ${line}`).join("\n"));
  if (element.matches("a")) return asLink(element, content);
  // Google Docs puts a nested list beside its item, and Word has only paragraphs with a level.
  if (element.matches(":is(ul, ol) > :is(ul, ol)")) return lines.map((line) => indent(1) + line).join("\n");
  const wordLevel = /level(\d)/.exec(styleOf(element, "mso-list"))?.[1];
  if (!element.matches("li") && !wordLevel) return content;
  const outer = element.matches("li") ? "" : indent(Number(wordLevel) - 1);
  return `${outer}${markerOf(element)} ${lines.join(`\n${outer}${indent(1)}`)}`;
}

function markerOf(item: Element): string {
  const written = item.querySelector(":scope > [data-marker], [data-style*='Ignore']"); // by this client, or by Word
  if (written) return /\d+[.)]/.exec(written.textContent)?.[0] ?? "-";
  const list = item.parentElement;
  if (!(list instanceof HTMLOListElement)) return "-";
  return `${list.start + [...list.querySelectorAll(":scope > li")].indexOf(item)}.`;
}

function asLink(link: Element, label: string): string {
  const address = link.getAttribute("href")?.trim() ?? "";
  const shown = link.textContent.trim();
  const isChannel = address.startsWith(`${location.origin}/`) && /^#\S+$/.test(shown);
  const isSpelledOut = [shown, `${shown}/`, `mailto:${shown}`].includes(address);
  if (!/^(https?:\/\/|mailto:)/i.test(address) || isChannel || isSpelledOut) return label;
  const encoded = address
    .replace(/[\s<>`|]/g, encodeURIComponent)
    .replaceAll("(", "%28")
    .replaceAll(")", "%29");
  return surround(label.replaceAll("[", "(").replaceAll("]", ")"), "[", `](${encoded})`);
}

const isCode = (element: Element) =>
  element.matches("pre, code, kbd, tt") ||
  (element.matches("div") && styleOf(element, "white-space") === "pre") ||
  (codeFont.test(styleOf(element, "font-family")) && !element.querySelector("[data-style*='Ignore']"));

function convertCode(element: Element, { formatted }: Context): string {
  for (const lineEnd of element.querySelectorAll("br")) lineEnd.replaceWith("\n");
  for (const line of element.querySelectorAll("div, p")) if (!line.textContent.endsWith("\n")) line.append("\n");
  const code = element.textContent.replaceAll(" ", "\u00A0");
  if (!code.trim()) return code;
  if (element.matches("code")) formatted.push(element); // a font alone may be an editor's
  if (!element.matches(`pre, ${blocks}`)) return code.includes("`") ? `\`\` ${code} \`\`` : `\`${code}\``;
  const fence = code.includes("```") ? "````" : "```";
  return asBlock(`${fence}\n${code.trimEnd()}\n${fence}`);
}
