import assert from "node:assert/strict";
import { test } from "node:test";
import { inBatches } from "../moderation/batches";
import { suspectsOf } from "../safety/raid-selection";
import type { Newcomer } from "../sdk/types";

const at = (minute: number) => new Date(minute * 60_000).toISOString();
const joined = (id: string, minute: number, isTrusted = false) =>
  ({ user: { id }, joinedAt: at(minute), isTrusted }) as Newcomer;

test("the suspects of a raid end with its wave, and include no one who is trusted", () => {
  const list = [
    joined("old member", -1),
    joined("early", 0),
    joined("released", 9, true),
    joined("next", 11),
    joined("last", 13),
    joined("later", 16),
  ];
  const raid = { since: at(0), detectedAt: at(10) };
  assert.deepEqual([...suspectsOf(raid, list)], ["early", "next", "last"]);
  assert.deepEqual([...suspectsOf({ ...raid, onlyAlerts: true }, list)], []);
});

test("batches have each ID once", () => {
  assert.deepEqual(inBatches(["a", "b", "c"], 2), [["a", "b"], ["c"]]);
});
