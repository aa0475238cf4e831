import assert from "node:assert/strict";
import { test } from "node:test";
import { unusedKeys } from "../../text/check/usage.mjs";
import { withFolder } from "./folder.mjs";

const keys = ["a.x", "a.y", "b.x", "b.y", "c.x", "c.y"];

/** @param {string} code */
function keysUsedBy(code) {
  const files = {
    "tsconfig.json": { compilerOptions: { lib: ["ES5"] } },
    "text.ts": 'export let text: Record<"a" | "b" | "c", { x: string; y: string }>;',
    "main.ts": `import { text } from "./text"; ${code}`,
    "tests/main.test.ts": 'import { text } from "../text"; text.c.y;',
  };
  const unused = withFolder(files, (folder) => unusedKeys(folder, keys));
  return keys.filter((key) => !unused.includes(key)).join(" ");
}

for (const [code, want] of Object.entries({
  "text.a.x.length; // text.a.y": "a.x",
  'import { text as all } from "./text"; all.b.y': "b.y",
  "(text: any) => text.a.x": "",
  "type Key = keyof typeof text.a": "",
  "{ const words = text.a; words.x } { const words = text.b; words.y }": "a.x b.y",
  "const { a: { x }, b: words } = text; show(x, words.y)": "a.x b.y",
  "const { x, ...others } = text.a; show(x, others.y)": "a.x a.y",
  "(isNew ? text.a : text.b).x": "a.x b.x",
  '(kind: "a" | "c") => text[kind].x': "a.x c.x",
  "(kind: string) => text[kind].y": "a.y b.y c.y",
  "(kind: string) => text.b[kind]": "b.x b.y",
  "show(text.a)": "a.x a.y",
  "const words = text.a; show({ words })": "a.x a.y",
  "export const words = text.a": "a.x a.y",
  "const words = text.a; export { words }": "a.x a.y",
})) {
  test(code, () => assert.equal(keysUsedBy(code), want));
}

test("code can't turn the check off by passing all texts on", () =>
  assert.throws(() => keysUsedBy("show(text)"), /main\.ts uses all of "text"/));
