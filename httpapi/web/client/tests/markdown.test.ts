import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import type { ComponentChildren, VNode } from "preact";
import "./browser";
import { blocks } from "../markdown/blocks";
import { inline } from "../markdown/inline";
import { Link } from "../markdown/link";

type Node = VNode<{ children?: ComponentChildren; code?: string; to?: string }>;

const isNode = (value: unknown): value is Node => typeof value === "object" && value !== null && "props" in value;

/** The visible text of elements. */
function textOf(node: ComponentChildren): string {
  if (Array.isArray(node)) return node.map(textOf).join("");
  if (isNode(node)) return node.props.code ?? textOf(node.props.children);
  return typeof node === "string" ? node : "";
}

/** The names of all HTML elements in a tree. */
function tagsOf(node: ComponentChildren): string[] {
  if (Array.isArray(node)) return node.flatMap(tagsOf);
  if (!isNode(node)) return [];
  return [typeof node.type === "string" ? node.type : [], tagsOf(node.props.children)].flat();
}

test("marks become elements", () => {
  const rows: [source: string, tags: string[], text: string][] = [
    ["**bold** and *thin*", ["strong", "em"], "bold and thin"],
    ["***both***", ["em", "strong"], "both"],
    ["~~old~~ `code`", ["del", "code"], "old code"],
    ["snake_case_name", [], "snake_case_name"],
    ["2 * 3 * 4", [], "2 * 3 * 4"],
    ["**never closed", [], "**never closed"],
    ["<b>no HTML</b>", [], "<b>no HTML</b>"],
    ["\\*plain\\*", [], "*plain*"],
  ];
  for (const [source, tags, text] of rows) {
    const shown = inline(source, []);
    assert.deepEqual(tagsOf(shown).sort(), tags.sort(), source);
    assert.equal(textOf(shown), text);
  }
});

test("all letters stay in their order, whatever marks are between them", () => {
  const pieces = ["*", "**", "_", "__", "~~", "||", "`", "```", " ", "\n", "a", "B", "7", "é", "(", ")", "<", "&"];
  const letters = (text: string) => text.replace(/[^\p{L}\p{N}]/gu, "");
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 60 }), (parts) => {
      const source = parts.join("");
      assert.equal(letters(textOf(inline(source, []))), letters(source));
      assert.equal(letters(textOf(blocks(source.replaceAll("```", "").split("\n"), []))), letters(source));
    }),
    { seed: 1, numRuns: 2000 },
  );
});

test("text without links gives only harmless elements", () => {
  const harmless = new Set("p br strong em del code blockquote ul ol li hr div table thead tbody tr th td".split(" "));
  fc.assert(
    fc.property(fc.string({ unit: "binary", maxLength: 200 }), (source) => {
      for (const tag of tagsOf(blocks(source.split("\n"), []))) assert.ok(harmless.has(tag), tag);
    }),
    { seed: 2, numRuns: 2000 },
  );
});

test("a link into this client can't lead to another server", () => {
  for (const path of ["//evil.example/x", "/#//evil.example/x", "///evil.example/x"]) {
    const link = Link({ to: `http://rookery.test${path}`, children: "x" }) as VNode<{ href: string }>;
    assert.equal(new URL(link.props.href, location.href).host, "rookery.test", path);
  }
});
