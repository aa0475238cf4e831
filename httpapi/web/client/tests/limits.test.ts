import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { explainOversize } from "../composer/message-limit";
import type { SpanInput } from "../sdk/types";
import { loadTexts } from "../text";
import { bytes } from "../text/format";

function setLanguage(name: string) {
  Object.defineProperty(globalThis, "navigator", { value: { languages: [name] }, configurable: true });
  return loadTexts();
}

const explain = (...parts: string[]) => explainOversize(parts.map((text): SpanInput => ({ type: "PLAINTEXT", text })));

test("a message is measured as the server measures it", async () => {
  await setLanguage("en-US");
  for (const character of ["x", "🕊", "❤\uFE0F", "❤\uFE0E"]) {
    const longest = character.repeat(20_000);
    assert.equal(explain(longest), undefined);
    assert.equal(explain(longest, "!"), "This message has 20,001 characters. Shorten it to 20,000 or fewer.");
  }
  assert.ok(explain(`x${"\uFE0F".repeat(33_000)}`)?.includes("has 33,000 characters"));
  assert.equal(explain(..."x".repeat(100)), undefined);
  assert.equal(explain(..."x".repeat(101)), "This message has too many mentions. Split it into several messages.");
  await setLanguage("de-DE");
  assert.equal(explain("x".repeat(20_001)), "Diese Nachricht hat 20.001 Zeichen. Kürze sie auf höchstens 20.000.");
});

test("limits on files read as in the server's errors", async () => {
  await setLanguage("en-US");
  assert.deepEqual([25 << 20, 100 << 20, 500 << 20, 50 * 2 ** 30].map(bytes), ["25 MB", "100 MB", "500 MB", "50 GB"]);
});
