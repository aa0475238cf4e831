import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import "./browser";
import cases from "../../../../protocol/markdown/testdata/cases.json";
import directions from "../../../../protocol/markdown/testdata/directions.json";
import slowParts from "../../../../protocol/markdown/testdata/slow.json";
import { withDirections } from "../grammar/direction";
import { withLinks } from "../grammar/literal";
import { endsInOpenFence, parse } from "../grammar/parse";
import { allNodes, type Node } from "../grammar/tree";
import { emojiByName } from "../markdown/emoji";
import { excerpt } from "../markdown/excerpt";
import type { SpanInput } from "../sdk/types";
import { loader } from "../state/loader";

/** In the cases, a mention is in braces. */
const spansOf = (source: string) =>
  source.split(/[{}]/).map((text, i): SpanInput => {
    const mention = text[0] === "#" ? "COMMUNITY_MENTION" : "USER_MENTION";
    return { type: i % 2 === 0 ? "PLAINTEXT" : mention, text };
  });

/** Writes a node as <type detail>content</>. */
const show = (nodes: Node[] = []): string =>
  nodes
    .map(({ type, text = "", detail, noPreview, children }) => {
      const head = [type, detail, noPreview && "noPreview"].filter(Boolean).join(" ");
      return type === "text" ? text : `<${head}>${text}${show(children)}</>`;
    })
    .join("");

test("the cases that the server's parser is tested with", async () => {
  loader.isActive = true;
  await emojiByName.settled();
  assert.ok(cases.length > 100);
  for (const { source, tree, line } of cases) {
    const spans = spansOf(source);
    assert.deepEqual([source, show(parse(spans))], [source, tree ?? `<paragraph>${source}</>`]);
    const wanted = tree === undefined ? source : line;
    if (wanted !== undefined) assert.deepEqual([source, excerpt(spans)], [source, wanted]);
  }
});

test("lines get the direction of their words", () => {
  for (const { source, tree } of directions) assert.equal(show(withDirections(parse(spansOf(source)))), tree);
});

test("literal text has the same links", () => {
  assert.equal(
    show(withLinks("*http://a.org和http://b.org/www.c』*")),
    "*<link http://a.org>http://a.org</>和<link http://b.org/www.c>http://b.org/www.c</>』*",
  );
});

const marks = ["*", "**", "***", "_", "__", "~~", "||", "||", "|", "`", "``", "```", "~~~", "\\", "(", ")", "[", "]"];
const blocks = ["\n", "\n", "> ", ">>> ", "- ", "1. ", "  ", "# ", "-# ", "\n-|-\n"];
const others = [" ", " ", "q", "q", "é", "7", ".", ":", "<", ">", "https://x.org/", "](https://x.org)", "{@q}"];
const sources = fc
  .array(fc.constantFrom(...marks, ...blocks, ...others), { maxLength: 40, size: "max" })
  .map((pieces) => pieces.join(""));

const count = (text = "") => text.split("q").length - 1;
const isBareLink = ({ detail, children }: Node) =>
  !!detail && detail.replace(/^https:\/\/www\./, "www.") === children?.[0]?.text;
const countLetters = (tree?: Node[]) =>
  allNodes(tree).reduce((sum, node) => sum + count(node.text) + (isBareLink(node) ? 0 : count(node.detail)), 0);

test("no letter is lost, links have no mentions, and an excerpt has nothing of a spoiler", async () => {
  await fc.assert(
    fc.property(sources, (source) => {
      const tree = parse(spansOf(source));
      assert.equal(countLetters(tree), count(source), show(tree));
      assert.ok(!/[\uFDD0\uFDD1]/.test(show(tree)));
      const childrenOf = (type: string) =>
        allNodes(tree).flatMap((node) => (node.type === type && node.children) || []);
      assert.ok(allNodes(childrenOf("link")).every(({ type }) => type !== "mention" && type !== "link"));
      assert.ok(count(excerpt(spansOf(source))) <= count(source) - countLetters(childrenOf("spoiler")));
    }),
    { seed: 1, numRuns: 3000 },
  );
});

// Each text takes a fraction of a second. With quadratic work, the test would run for minutes.
test("texts that are made to be slow", () => {
  for (const part of slowParts)
    assert.equal(countLetters(parse(spansOf(`${part.repeat(50_000 / part.length)}q`))), 1, part);
});

test("an open fence is recognized, so that Enter can make a new line", () => {
  for (const text of ["```", "```js", "see ```a\nb", "```a``` ```b", "> ```\n> a"])
    assert.ok(endsInOpenFence(text), text);
  for (const text of ["", "a", "```a```", "```\na\n```", "`` ``` ``", "\\```", "`a"])
    assert.ok(!endsInOpenFence(text), text);
});
