import assert from "node:assert/strict";
import { test } from "node:test";
import { inBatches } from "../moderation/batches";

test("batches have each ID once", () => {
  assert.deepEqual(inBatches(["a", "b", "c"], 2), [["a", "b"], ["c"]]);
});
