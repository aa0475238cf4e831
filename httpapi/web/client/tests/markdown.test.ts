import assert from "node:assert/strict";
import { test } from "node:test";
import type { ComponentChildren, VNode } from "preact";
import "./browser";
import { parse } from "../grammar/parse";
import { allNodes } from "../grammar/tree";
import { highlight } from "../markdown/highlight";
import { Link } from "../markdown/link";
import { beginningOf } from "../markdown/markdown";
import { render } from "../markdown/render";
import { timeText } from "../markdown/time";

const treeOf = (text: string) => parse([{ type: "PLAINTEXT", text }]);

/** Writes HTML elements as <tag>content</>, and other components as their content. */
function show(node: ComponentChildren): string {
  if (Array.isArray(node)) return node.map(show).join("");
  if (!node || typeof node !== "object") return String(node || "");
  const { type, props } = node as VNode<{ children?: ComponentChildren; dir?: string }>;
  if (type === Link) return show(Link(props as Parameters<typeof Link>[0]));
  const content = show(props.children);
  return typeof type === "string" ? `<${type}${props.dir ? " dir" : ""}>${content}</>` : content;
}

test("trees become elements", () => {
  const rows: [source: string, shown: string][] = [
    ["**a** *b* __c__ ~~d~~ `e`", "<p><strong>a</> <em>b</> <u>c</> <del>d</> <code>e</></>"],
    ["24. a\n31. b", "<ol dir><li><span>24. </><span>a</></><li><span>31. </><span>b</></></>"],
    ["> - a", "<blockquote dir><ul><li><span>• </><span>a</></></></>"],
    ["|a|\n|-|\n|b|", "<div dir><table><thead><tr><th>a</></></><tbody><tr><td>b</></></></></>"],
    ["[notes.txt](https://example.org/f/7)", "<p><a>notes.txt</><small> (example.org)</></>"],
    ["[bank.example](https://bank.example.org)", "<p><a>bank.example</><small> (bank.example.org)</></>"],
    ["https://bank.example@example.org/", "<p><a>https://bank.example@example.org/</><small> (example.org)</></>"],
    ["[Ann](mailto:ann@example.org)", "<p><a>Ann</><small> (ann@example.org)</></>"],
    ["[example.org](https://www.example.org/a) www.example.org", "<p><a>example.org</> <a>www.example.org</></>"],
  ];
  for (const [source, shown] of rows) assert.equal(show(render(treeOf(source), { spans: [], dir: "auto" })), shown);
});

test("a link into this client can't lead to another server", () => {
  for (const path of ["//evil.example/x", "/#//evil.example/x", "///evil.example/x"]) {
    const link = Link({ to: `http://rookery.test${path}`, children: "x" }) as VNode<{ href: string }>;
    assert.equal(new URL(link.props.href, location.href).host, "rookery.test", path);
  }
});

test("the beginning of a long message opens neither spoilers nor code", () => {
  const types = (source: string) =>
    allNodes(beginningOf(treeOf(source))).map(({ type, text }) => `${type} ${text?.length}`);
  assert.deepEqual(types(`||${"secret ".repeat(1000)}end||`), [
    "paragraph undefined",
    "spoiler undefined",
    "text 3000",
  ]);
  assert.deepEqual(types(`\`\`\`\n${"a\n".repeat(100)}\`\`\` after`), ["codeBlock 119"]);
  assert.equal(beginningOf(treeOf("- a\n".repeat(100)))?.[0]?.children?.length, 60);
  assert.equal(beginningOf(treeOf("a\n".repeat(60))), undefined);
});

test("highlighting keeps the code as it is", () => {
  const code = `if (a < b && c > 'd') return "&amp;<span>";`;
  const shown = show(highlight(code, "JS"));
  assert.ok(shown.startsWith("<span>if</>"), shown);
  assert.equal(shown.replace(/<span>(.*?)<\/>/g, "$1"), code);
  assert.equal(highlight(code, "no-such-language"), undefined);
});

test("every time that the parser accepts can be shown", () => {
  Object.defineProperty(navigator, "languages", { value: ["en-US"] });
  for (const style of "tTdDfFRsS")
    for (const seconds of ["-99999999999", "0", "99999999999"])
      assert.ok(/\d/.test(timeText({ type: "time", text: seconds, detail: style })));
});
