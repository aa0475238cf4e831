import { parse } from "../grammar/parse";
import { allNodes } from "../grammar/tree";
import { loadCode } from "../parts/code";
import { plainSpan } from "../state/draft-span";

/** Longer HTML is pasted as plain text, in characters. */
const longestHtml = 1_000_000;
const anyFormat =
  /<(a|li|h\d|blockquote|b|strong|i|em|s|del|code)[\s>]|data-spoiler|mso-list|font-weight: ?(bold|700)/i;

/**
 * Lets the browser paste the plain text, and then replaces that by Markdown. So the text is there at once, also without a
 * connection.
 */
export function formatAfterPaste(
  box: HTMLTextAreaElement,
  data: DataTransfer,
  replace: (from: number, to: number, by: string) => void,
) {
  const html = data.getData("text/html");
  const { value: original, selectionStart: from, selectionEnd: originalTo } = box;
  if (!data.getData("text/plain") || html.length > longestHtml || !anyFormat.test(html)) return;
  const before = box.value.slice(0, from);
  if (before.endsWith("](") || endsInInlineCode(before)) return;
  const format = async () => {
    const { value, selectionEnd: to } = box;
    const converter = await loadCode(() => import("./html-markdown")).catch(() => undefined); // the plain text stays
    const markdown = converter?.markdownOfHtml(html);
    if (!markdown || box.value !== value || document.activeElement !== box) return;
    const plain = value.slice(from, to);
    const isBlock = /^(-|\d+\.|#+|>) /.test(markdown);
    const start = isBlock ? (/[^\n]$/.test(before) ? "\n" : "") : plain.startsWith(" ") ? " " : "";
    const formatted = start + markdown + plain.slice(plain.trimEnd().length);
    if (formatted === plain) return;
    // Chromium can't undo a paste anymore once all of its text was replaced. So the Markdown takes its place in the history.
    if (document.execCommand("undo") && box.value !== original) document.execCommand("redo");
    replace(from, box.value === original ? originalTo : to, formatted);
  };
  box.addEventListener("input", format, { once: true });
}

const endsInInlineCode = (text: string) =>
  allNodes(parse([plainSpan(`${text}\uFFFD\``)])).some((node) => node.type === "code" && node.text?.endsWith("\uFFFD"));
