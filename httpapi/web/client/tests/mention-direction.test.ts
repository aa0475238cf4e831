import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import { excerpt } from "../markdown/excerpt";
import { directionOverride } from "../state/direction";
import { plainSpan } from "../state/draft-span";

test("a mention doesn't decide the direction of a draft", () => {
  const cases: [string, string?][] = [
    ["@bea مرحبا", "rtl"],
    ["#عام is quiet", "ltr"],
    ["Minecraft لعبة رائعة", "rtl"],
    ["שלום\nLinux זה טוב", "rtl"],
    ["https://example.org مرحبا", "rtl"],
    ["The word שלום means peace"],
    ["Hello\nمرحبا بكم"],
    ["@bea hello"],
    ["مرحبا @bea"],
    ["@bea"],
    [""],
  ];
  for (const [typed, want] of cases) assert.equal(directionOverride([plainSpan(typed)]), want, typed);
  assert.equal(directionOverride([{ type: "USER_MENTION", text: "@Jo Marie" }, plainSpan(" مرحبا")]), "rtl");
});

test("a mention doesn't decide the direction of an excerpt", () => {
  const after = (words: string) =>
    excerpt([{ type: "SPECIAL_MENTION", specialKind: "here", text: "@here" }, plainSpan(words)]);
  assert.equal(after(" مرحبا"), "\u200f@here مرحبا");
  assert.equal(after(" Minecraft رائعة"), "\u200f@here Minecraft رائعة");
  assert.equal(after(" hello"), "@here hello");
});
