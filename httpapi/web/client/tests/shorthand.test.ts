import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { expandShorthand, typedReaction } from "../composer/shorthand";
import { parse } from "../grammar/parse";
import type { Node } from "../grammar/tree";
import { plainText } from "../state/draft";
import { plainSpan } from "../state/draft-span";

test("what is sent for a typed text", () => {
  const cases: [typed: string, sent: string, silent?: true][] = [
    ["/shrug", "¯\\_(ツ)_/¯"],
    ["/tableflip no ", "no (╯°□°)╯︵ ┻━┻"],
    ["/me  waves", "*waves*"],
    ["/spoiler it sinks", "||it sinks||"],
    ["/spoiler a ||b|| c", "||a b c||"],
    ["/spoiler `a || b || c`", "||`a || b || c`||"],
    ["/me *really* waves", "*really waves*"],
    ["/me is **so** sure of 2 * 3 * 4", "*is **so** sure of 2 * 3 * 4*"],
    ["/me", "/me"],
    ["/menu x", "/menu x"],
    [" /shrug", "/shrug"],
    ["@silent hi", "hi", true],
    ["@silent\n/me waves", "*waves*", true],
    ["@silent", "@silent"],
    ["@silently hi", "@silently hi"],
    ["\n\tQ1\tQ2\nOars\t1\t2\n", "\tQ1\tQ2\nOars\t1\t2"],
    ["  - a\n  - b", "  - a\n  - b"],
    [" # a\nb", "# a\nb"],
    ["   a\n", "a"],
    ["\t\n\t", ""],
  ];
  for (const [typed, sent, silent] of cases) {
    const got = expandShorthand([plainSpan(typed)], false);
    assert.deepEqual([plainText(got.spans), got.silent], [sent, silent], typed);
  }
  assert.deepEqual(expandShorthand([plainSpan("@silent")], true), { spans: [], silent: true });
});

test("a chosen mention stays one, even of a user named silent", () => {
  const user = { type: "USER_MENTION", text: "@silent", userId: "1" } as const;
  assert.deepEqual(expandShorthand([user, plainSpan(" hi")], false), { spans: [user, plainSpan(" hi")] });
  assert.deepEqual(expandShorthand([plainSpan("@silent "), user], false), { spans: [user], silent: true });
});

test("only a plus with one emoji is a reaction", () => {
  const cases = { "+:fire:": ":fire:", "+:+1:": ":+1:", "+🔥 ": "🔥", "+1": "", " +🔥": "", "+:fire: yes": "" };
  for (const [typed, emoji] of Object.entries(cases)) assert.equal(typedReaction([plainSpan(typed)]) ?? "", emoji);
});

const spoilerOf = (text: string) => expandShorthand([plainSpan(`/spoiler ${text}`)], false);

test("/spoiler refuses only what it can't hide", () => {
  for (const text of ["a\n\nb", "- a\n- b", "```\na\n```"]) assert.ok(!spoilerOf(text).isExposed, text);
  for (const text of ["a\\", "a || b"]) assert.ok(spoilerOf(text).isExposed, text);
});

test("/spoiler neither shows nor loses a word", async () => {
  const visible = (nodes: Node[] = []): string =>
    nodes.map(({ type, text = "", children }) => (type === "spoiler" ? "" : text + visible(children))).join("");
  const unit = fc.constantFrom("X", " ", "\n", "||", "|", "*", "`", "```", "\\", "- ", "> ");
  const property = fc.property(fc.string({ unit }), (text) => {
    const { spans, isExposed } = spoilerOf(text);
    assert.equal(plainText(spans).split("X").length, text.split("X").length);
    assert.ok(isExposed || !visible(parse(spans)).includes("X"));
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
