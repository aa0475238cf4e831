import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import "./browser";
import { asMarkdown } from "../grammar/as-markdown";
import type { Span } from "../grammar/literal";
import { parse } from "../grammar/parse";
import type { Node } from "../grammar/tree";

/** A span of text. Its flags are letters: bold, italic, strikethrough, code. Without any it is literal. */
const span = (text: string, flags = ""): Span => ({
  type: "PLAINTEXT",
  text,
  bold: flags.includes("b"),
  italic: flags.includes("i"),
  strikethrough: flags.includes("s"),
  code: flags.includes("c"),
  literal: !flags,
});
const block = (text: string): Span => ({ type: "CODE_BLOCK", text });
const ann: Span = { type: "USER_MENTION", text: "@ann" };

const show = (nodes: Node[] = []): string =>
  nodes
    .map(({ type, text = "", children }) => (type === "text" ? text : `<${type}>${text}${show(children)}</>`))
    .join("");

const cases: [spans: Span[], shown: string, edited: string][] = [
  [
    [span("a "), span("b", "b"), span(" "), span("c", "is"), span(" "), span("d*", "c")],
    "<paragraph>a <bold>b</> <italic><strike>c</></> <code>d*</></>",
    "a **b** *~~c~~* `d*`",
  ],
  [[span("a ", "b"), span("b", "bi")], "<paragraph><bold>a </><bold><italic>b</></></>", "**a *b***"],
  [[span("hi ", "b"), ann, span(" 2*3")], "<paragraph><bold>hi </><mention>@ann</> 2*3</>", "**hi** @ann 2*3"],
  [[span("# *a* _b_\n- :x:")], "<paragraph># *a* _b_\n- :x:</>", "\\# \\*a\\* \\_b\\_\n\\- \\:x:"],
  [
    [span("*see* https://example.org/a_b_.")],
    "<paragraph>*see* <link>https://example.org/a_b_</>.</>",
    "\\*see\\* https://example.org/a_b_.",
  ],
  [
    [span("run\n"), block("js\n```"), span("\nnow")],
    "<paragraph>run</><codeBlock>js\n```</><paragraph>now</>",
    "run\n````\njs\n```\n````\nnow",
  ],
];

test("a message with flags is shown without Markdown, and edited as Markdown", () => {
  for (const [spans, shown, edited] of cases) {
    assert.equal(show(parse(spans)), shown);
    assert.equal(
      asMarkdown(spans)
        .map(({ text }) => text)
        .join(""),
      edited,
    );
  }
});

test("an edit keeps the look of formatted words and of literal marks", async () => {
  const word = fc.constantFrom("a", "*", "**x**", "_y_", "`", "||z||", "a_b", ">", "-", "1.", "#", "\\*", ":x:");
  const flags = fc.constantFrom("", "b", "i", "s", "c", "bc");
  const formatted = fc.tuple(word, flags).map(([text, set]) => span(set ? `w${text}w` : text, set));
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom(" ", "\n"), formatted), { minLength: 1 }), (pairs) => {
      const spans = pairs.flatMap(([space, next]) => [span(space), next]).slice(1);
      const merged = (message: readonly Span[]) => show(parse(message)).replace(/<\/?\w*>|\s/g, "");
      assert.equal(merged(asMarkdown(spans)), merged(spans));
    }),
    { seed: 1 },
  );
});
