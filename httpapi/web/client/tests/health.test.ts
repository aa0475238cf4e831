import assert from "node:assert/strict";
import { test } from "node:test";
import { gradeOf } from "../call/health";

test("a connection is as good as the worse of its rating and its ping", () => {
  for (const [rating, pingMs, want] of [
    ["unknown", 20, "good"],
    ["excellent", 149, "good"],
    ["excellent", 150, "fair"],
    ["good", 20, "fair"],
    ["good", 300, "poor"],
    ["poor", 20, "poor"],
    ["lost", 20, "poor"],
  ] as const)
    assert.equal(gradeOf(rating, pingMs), want, `${rating}, ${pingMs} ms`);
});
