import assert from "node:assert/strict";
import { test } from "node:test";
import { maxSelected } from "../sdk/limits";
import { endSelection, select, selected, selectingIn, toggleSelected } from "../state/selection";

test("a selection belongs to one list", () => {
  endSelection();
  toggleSelected("general", "a");
  toggleSelected("general", "b");
  toggleSelected("general", "a");
  assert.deepEqual([...selected.value], ["b"]);
  toggleSelected("thread", "c");
  assert.deepEqual([selectingIn.value, ...selected.value], ["thread", "c"]);
});

test("a selection stops at the limit, and keeps what was selected first", () => {
  endSelection();
  toggleSelected("general", "first");
  select("general", ["first", ...Array.from({ length: 2 * maxSelected }, (_, i) => String(i))]);
  assert.equal(selected.value.size, maxSelected);
  assert.ok(selected.value.has("first"));
});
