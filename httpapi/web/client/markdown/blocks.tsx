import type { ComponentChildren } from "preact";
import { CodeBlock } from "./code";
import { inline, type Spans, withoutMentions } from "./inline";
import * as css from "./markdown.module.css";

const fence = /^ {0,3}(```+|~~~+)\s*([\w+#.-]*)\s*$/;
const quote = /^ {0,3}> ?/;
const heading = /^(#{1,3}) +(.+)$/;
const rule = /^(?:-{3,}|\*{3,}|_{3,})$/;
const item = /^( *)(?:[-*+]|(\d{1,9})[.)]) +(?=\S)/;

/** Quotes and lists that are nested deeper than this are shown as text. */
const deepest = 6;

/** Turns the lines of a text into paragraphs, lists, quotes, code and tables. */
export function blocks(lines: readonly string[], spans: Spans, depth = 0): ComponentChildren[] {
  const shown: ComponentChildren[] = [];
  let paragraph: string[] = [];
  const endParagraph = () => {
    if (paragraph.length > 0) shown.push(<p>{inline(paragraph.join("\n"), spans)}</p>);
    paragraph = [];
  };
  /** Returns the lines from an index on, up to the first one that does not belong to the block. */
  const take = (from: number, belongs: (line: string) => boolean) => {
    let end = from;
    while (end < lines.length && belongs(lines[end] ?? "")) end++;
    return lines.slice(from, end);
  };
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i] ?? "";
    const [, ticks, language] = fence.exec(line) ?? [];
    const [, level, title = ""] = heading.exec(line) ?? [];
    const block = (node: ComponentChildren, length: number) => {
      endParagraph();
      shown.push(node);
      i += length - 1;
    };
    if (!line.trim()) endParagraph();
    else if (ticks) {
      const code = take(i + 1, (next) => next.trim() !== ticks);
      const text = withoutMentions(code.join("\n"), spans);
      block(<CodeBlock code={text} language={language} />, code.length + 2);
    } else if (level) block(<p class={level === "#" ? css.large : css.heading}>{inline(title, spans)}</p>, 1);
    else if (rule.test(line)) block(<hr />, 1);
    else if (depth < deepest && quote.test(line)) {
      const quoted = take(i, (next) => quote.test(next));
      const inner = quoted.map((next) => next.replace(quote, ""));
      block(<blockquote>{blocks(inner, spans, depth + 1)}</blockquote>, quoted.length);
    } else if (depth < deepest && item.test(line)) {
      const listed = take(i, (next) => item.test(next) || /^ {2,}\S/.test(next));
      block(list(listed, spans, depth), listed.length);
    } else if (line.includes("|") && isTable(lines[i + 1])) {
      const rows = take(i + 2, (next) => next.includes("|"));
      block(table(line, rows, spans), rows.length + 2);
    } else paragraph.push(line);
  }
  endParagraph();
  return shown;
}

/** Turns the lines of a list into elements. Lines with a larger indent belong to the item above them. */
function list(lines: readonly string[], spans: Spans, depth: number): ComponentChildren {
  const [, , start] = item.exec(lines[0] ?? "") ?? [];
  const indent = item.exec(lines[0] ?? "")?.[1]?.length ?? 0;
  const items: string[][] = [];
  for (const line of lines) {
    const found = item.exec(line);
    if (found && (found[1]?.length ?? 0) <= indent + 1) items.push([line.slice(found[0].length)]);
    else items.at(-1)?.push(line.replace(/^ {2,4}/, ""));
  }
  const entries = items.map(([first = "", ...rest]) => (
    <li>
      {inline(first, spans)}
      {rest.length > 0 && blocks(rest, spans, depth + 1)}
    </li>
  ));
  return start ? <ol start={Number(start)}>{entries}</ol> : <ul>{entries}</ul>;
}

const cells = (line: string) =>
  line
    .trim()
    .replace(/^\||\|$/g, "")
    .split("|");

const isTable = (line = "") =>
  line.includes("-") && line.includes("|") && cells(line).every((cell) => /^ *:?-+:? *$/.test(cell));

function table(head: string, rows: readonly string[], spans: Spans): ComponentChildren {
  const titles = cells(head);
  return (
    <div class={css.wide}>
      <table>
        <thead>
          <tr>
            {titles.map((cell) => (
              <th>{inline(cell.trim(), spans)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr>
              {cells(row)
                .slice(0, titles.length)
                .map((cell) => (
                  <td>{inline(cell.trim(), spans)}</td>
                ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
