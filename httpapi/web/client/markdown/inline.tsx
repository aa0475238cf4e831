import type { ComponentChildren } from "preact";
import type { Span, SpanInput } from "../wire/types";
import { CodeBlock } from "./code";
import { Link } from "./link";
import { Mention } from "./mention";
import { Spoiler } from "./spoiler";

export type Spans = readonly (Span | SpanInput)[];

/** The placeholder of a mention in the source text: its index between two characters that nobody types. */
const mentionSign = (i: number) => `\uE000${i}\uE001`;

/** The Markdown source of a message, with placeholders for its mentions. */
export const sourceOf = (spans: Spans) =>
  spans
    .map((span, i) => (span.type === "PLAINTEXT" ? (span.text ?? "").replace(/[\uE000\uE001]/g, "") : mentionSign(i)))
    .join("");

/** Splits source text into pieces of text and the spans of its mentions. */
export const splitAtMentions = (source: string, spans: Spans) =>
  source.split(/\uE000(\d+)\uE001/).map((part, i) => (i % 2 === 0 ? part : (spans[Number(part)] ?? "")));

/** Replaces the placeholders of mentions by their text. */
export const withoutMentions = (source: string, spans: Spans) =>
  source.replace(/\uE000(\d+)\uE001/g, (_, i) => spans[Number(i)]?.text ?? "");

/**
 * Matches everything that may be Markdown. The alternatives begin with different characters, so the search takes linear
 * time.
 */
const signs = /\\[!-/:-@[-`{-~]|`+|\n|\uE000\d+\uE001|(?<![\p{L}\p{N}])(?:https?:\/\/|www\.)|\[|\*+|_+|~~+|\|\|+/gu;

/** Matches `[text](address)`. The length of the text is limited, because each "[" starts a search. */
const link = /\[([^[\]\n]{1,300})\]\(<?((?:https?:\/\/|mailto:)[^\s<>]{1,2000}?)>?\)/y;
const address = /[^\s<>\uE000\uE001]+/y;

/** Marks that are nested deeper than this are shown as text. */
const deepest = 12;

/** A mark that was opened and not closed yet, with the elements after it. */
interface Open {
  mark: string;
  nodes: ComponentChildren[];
}

/** Turns a line or paragraph into elements. It reads the source once, so that no text can make it slow. */
export function inline(source: string, spans: Spans, { inLink = false } = {}): ComponentChildren[] {
  const stack: Open[] = [{ mark: "", nodes: [] }];
  const unclosedRuns = new Set<string>(); // runs of backticks that have no second run to close them
  const add = (...nodes: ComponentChildren[]) => {
    for (const node of nodes) stack.at(-1)?.nodes.push(node);
  };
  const search = new RegExp(signs);
  let position = 0;
  for (let found = search.exec(source); found; found = search.exec(source)) {
    if (found.index > position) add(source.slice(position, found.index));
    const sign = found[0];
    position = found.index + sign.length;
    const skipTo = (next: number) => {
      search.lastIndex = position = next;
    };
    switch (sign[0]) {
      case "\\":
        add(source[found.index - 1] === "¯" ? sign : sign[1]); // keeps the backslash in ¯\_(ツ)_/¯
        break;
      case "\n":
        add(<br />);
        break;
      case "\uE000": {
        const span = spans[Number(sign.slice(1, -1))];
        if (span) add(<Mention span={span} />);
        break;
      }
      case "`": {
        const end = unclosedRuns.has(sign) ? -1 : closingRun(source, sign, position);
        if (end < 0) {
          unclosedRuns.add(sign);
          add(sign);
          break;
        }
        const code = withoutMentions(source.slice(position, end), spans);
        add(sign.length > 2 ? <CodeBlock code={code.trim()} /> : <code>{code.replace(/^ (.*\S.*) $/s, "$1")}</code>);
        skipTo(end + sign.length);
        break;
      }
      case "[": {
        link.lastIndex = found.index;
        const [all, text = "", to = ""] = (!inLink && link.exec(source)) || [];
        if (!all) {
          add(sign);
          break;
        }
        add(
          <Link to={to} text={text}>
            {inline(text, spans, { inLink: true })}
          </Link>,
        );
        skipTo(found.index + all.length);
        break;
      }
      case "h":
      case "w": {
        address.lastIndex = found.index;
        const to = withoutPunctuation(address.exec(source)?.[0] ?? "");
        if (inLink || to.length <= sign.length) {
          add(sign);
          break;
        }
        add(<Link to={sign[0] === "w" ? `https://${to}` : to}>{to}</Link>);
        skipTo(found.index + to.length);
        break;
      }
      default:
        handleMark(stack, sign, source[found.index - 1] ?? " ", source[position] ?? " ");
    }
  }
  add(source.slice(position));
  while (stack.length > 1) keepAsText(stack);
  return stack[0]?.nodes ?? [];
}

/** The index of the next run with the same number of backticks, or -1. */
function closingRun(source: string, run: string, from: number): number {
  for (let position = source.indexOf(run, from); position >= 0; ) {
    let end = position + run.length;
    while (source[end] === "`") end++;
    if (end === position + run.length) return position;
    position = source.indexOf(run, end);
  }
  return -1;
}

/** Removes punctuation at the end of a URL, and a closing bracket that was opened before the URL. */
function withoutPunctuation(found: string): string {
  let end = found.length;
  let unopened = found.split(")").length - found.split("(").length;
  while (/[.,;:!?'"*_~|)\]]/.test(found[end - 1] ?? "")) {
    if (found[end - 1] === ")" && unopened-- <= 0) break;
    end--;
  }
  return found.slice(0, end);
}

const knownMarks = new Set(["**", "*", "__", "_", "~~", "||"]);

/** Handles a run of marks such as "**": it opens a format, closes one, or is text. */
function handleMark(stack: Open[], run: string, before: string, next: string) {
  const word = /[\p{L}\p{N}]/u;
  const inWord = run[0] === "_" && word.test(before) && word.test(next);
  const closes = !inWord && /\S/.test(before);
  const opens = !inWord && /\S/.test(next);
  const both = run.length === 3 && (run[0] === "*" || run[0] === "_"); // ***bold and italic***
  const marks = both ? [run.slice(0, 2), run.slice(0, 1)] : [run];
  if (closes && marks.every((mark) => stack.some((open) => open.mark === mark))) {
    const inner = [...marks].sort((a, b) => lastOf(stack, b) - lastOf(stack, a));
    for (const mark of inner) close(stack, mark);
  } else if (opens && marks.every((mark) => knownMarks.has(mark)) && stack.length + marks.length <= deepest)
    for (const mark of marks) stack.push({ mark, nodes: [] });
  else stack.at(-1)?.nodes.push(run);
}

const lastOf = (stack: Open[], mark: string) => stack.findLastIndex((open) => open.mark === mark);

function close(stack: Open[], mark: string) {
  const index = lastOf(stack, mark);
  if (index < 0) return;
  while (stack.length - 1 > index) keepAsText(stack);
  const { nodes = [] } = stack.pop() ?? {};
  stack.at(-1)?.nodes.push(element(mark, nodes));
}

/** Turns the mark that was opened last into text, because nothing closes it. */
function keepAsText(stack: Open[]) {
  const open = stack.pop();
  const around = stack.at(-1)?.nodes;
  if (!open || !around) return;
  around.push(open.mark);
  for (const node of open.nodes) around.push(node);
}

function element(mark: string, nodes: ComponentChildren[]): ComponentChildren {
  switch (mark) {
    case "**":
    case "__":
      return <strong>{nodes}</strong>;
    case "~~":
      return <del>{nodes}</del>;
    case "||":
      return <Spoiler>{nodes}</Spoiler>;
    default:
      return <em>{nodes}</em>;
  }
}
