import { hasFlags, type Span, withLinks } from "./literal";
import { parse } from "./parse";

/** A message with flags as Markdown, for editing. It has backslashes only if it would look different without them. */
export function asMarkdown<S extends Span>(spans: readonly S[]): readonly S[] {
  if (!hasFlags(spans)) return spans;
  const shown = (message: readonly Span[]) =>
    JSON.stringify(parse(message), (key, value) => (key === "span" ? undefined : value || undefined));
  const [plain, escaped] = [withMarks(spans, (text) => text), withMarks(spans, escapeMarks)];
  return shown(plain) === shown(escaped) ? plain : escaped;
}

function withMarks<S extends Span>(spans: readonly S[], quote: (text: string, before: string) => string): S[] {
  const written: S[] = [];
  const open: string[] = [];
  let source = ""; // since the last mention
  let space = ""; // not in the source yet, because a mark must touch its text
  const setMarks = (wanted: string[]) => {
    while (open.some((mark) => !wanted.includes(mark))) source += open.pop();
    const added = wanted.filter((mark) => !open.includes(mark));
    source += space + added.join("");
    open.push(...added);
    space = "";
  };
  const endSource = () => {
    setMarks([]);
    written.push({ type: "PLAINTEXT", text: source } as S);
    source = "";
  };
  const before = () => (written.length > 0 ? "@" : "\n") + source;
  for (const span of spans) {
    const { type, bold, italic, strikethrough, code } = span;
    const text = span.text ?? "";
    if (type === "CODE_BLOCK") {
      setMarks([]);
      const fence = fenceFor(text, "```");
      if (text.trim()) source += `${before().endsWith("\n") ? "" : "\n"}${fence}\n${text}\n${fence}`;
      space = "\n";
    } else if (type !== "PLAINTEXT") {
      endSource();
      written.push({ ...span, bold: false, italic: false, strikethrough: false, literal: false });
    } else if (!text.trim()) space += text;
    else {
      const content = code ? text : text.trim();
      const start = text.indexOf(content);
      if (source.endsWith("```") && text[0] === "\n") space = ""; // the text has its own line break after the code block
      space += text.slice(0, start);
      setMarks([bold && "**", italic && "*", strikethrough && "~~"].filter((mark) => typeof mark === "string"));
      source += code ? inlineCode(content) : quote(content, before());
      space = text.slice(start + content.length);
    }
  }
  space = "";
  endSource();
  return written;
}

const fenceFor = (code: string, fence: string): string => (code.includes(fence) ? fenceFor(code, `${fence}\``) : fence);

const inlineCode = (code: string) => (code.includes("`") ? `\`\` ${code} \`\`` : `\`${code}\``);

const marks = /[*_~|`[<]|\\(?=[!-/:-@[-`{-~])|:(?=[\p{L}\p{N}+-][\p{L}\p{M}\p{N}_+-]*:)/gu;

const escapeMarks = (text: string, before: string) =>
  (
    before.slice(-1) +
    withLinks(text)
      .map(({ text = "", children }) => children?.[0]?.text ?? text.replace(marks, "\\$&"))
      .join("")
  )
    .replace(/(\n *)([-#>])|(\n\d+)([.)](?!\S))/g, "$1$3\\$2$4")
    .slice(1);
