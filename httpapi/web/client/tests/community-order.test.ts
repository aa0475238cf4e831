import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { type Listed, movedBy, movedTo, rowsOf } from "../state/community-order";

/** "bF" is the community b in the folder F. */
const listOf = (text: string) => text.split(" ").map(([communityId = "", folder = ""]) => ({ communityId, folder }));
const show = (list?: Listed[]) =>
  list &&
  rowsOf(list)
    .flat()
    .map((one) => one.communityId + one.folder)
    .join(" ");

test("communities move alone or with their folder", () => {
  const list = listOf("a bF cF d");
  assert.equal(show(listOf("bF a cF")), "bF cF a");
  assert.equal(show(movedBy(list, "a", 1, true)), "bF cF a d");
  assert.equal(show(movedBy(list, "b", 1, true)), "a d bF cF");
  assert.equal(show(movedBy(list, "b", 1, false)), "a cF bF d");
  assert.equal(show(movedBy(list, "b", -1, false)), undefined);
  assert.equal(show(movedTo(list, ["a"], 2, "F")), "bF aF cF d");
  assert.equal(show(movedTo(list, ["b", "c"], 4, "G")), "a d bG cG");
});
