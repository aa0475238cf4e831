import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import type { ComponentChildren, VNode } from "preact";
import "./browser";
import { blocks } from "../markdown/blocks";
import { excerpt, plainLine } from "../markdown/excerpt";
import { type Spans, sourceOf, splitAtMentions } from "../markdown/inline";
import { beginningOf } from "../markdown/markdown";
import { Spoiler } from "../markdown/spoiler";
import { hideSpoilers } from "../text/spoiler";

test("excerpts hide spoilers, and everything between bars that are ambiguous", () => {
  const rows: [source: string, shown: string][] = [
    ["a || b", "a || b"],
    ["Ann ||wins||, Bob ||loses it||.", "Ann •••, Bob •••."],
    ["so ||two\nlines|| end", "so ••• end"],
    ["a || b ||secret|| c || d", "a ••• d"],
    ["so ||this || that|| end", "so ••• end"],
    ["**||a**||secret||b||", "•••"],
    ["`a||b`||secret||`c||d`", "a•••d"],
  ];
  for (const [text, shown] of rows) assert.equal(excerpt([{ type: "PLAINTEXT", text }]), shown);
});

test("a spoiler hides the mentions in it", () => {
  const everyone = { type: "SPECIAL_MENTION", specialKind: "here" } as const;
  const spans: Spans = [
    everyone,
    { type: "PLAINTEXT", text: " it is ||" },
    everyone,
    { type: "PLAINTEXT", text: "!||" },
  ];
  assert.equal(excerpt(spans), "@here it is •••");
  assert.deepEqual(splitAtMentions(plainLine(sourceOf(spans)), spans), ["", everyone, " it is •••"]);
});

/** The text of all spoilers in rendered Markdown. */
function hiddenText(node: ComponentChildren, isHidden = false): string {
  if (Array.isArray(node)) return node.map((child) => hiddenText(child, isHidden)).join(" ");
  if (typeof node === "string") return isHidden ? node : "";
  const element = node as VNode<{ children?: ComponentChildren }> | undefined;
  return element?.props ? hiddenText(element.props.children, isHidden || element.type === Spoiler) : "";
}

test("no word that a message hides is in its excerpt", () => {
  const pieces = ["||", "||", "||", " ", " ", "word", "word", "word", "`", "**", "\n", ","];
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 20, size: "max" }), (parts) => {
      const source = parts.map((part, i) => (part === "word" ? `w${i}x` : part)).join("");
      for (const word of hiddenText(blocks(source.split("\n"), [])).match(/w\d+x/g) ?? [])
        assert.ok(!hideSpoilers(source).includes(word), source);
    }),
    { seed: 3, numRuns: 5000 },
  );
});

test("the beginning of a long message does not end within a spoiler", () => {
  const secret = "secret ".repeat(1000);
  assert.equal(beginningOf(`||Short|| and long: ||${secret}end||`), "||Short|| and long: ");
  assert.equal(beginningOf(`a || b ${secret}`).length, 3000);
});
