import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import type { Community } from "../sdk/types";
import { originCommunity, originPath } from "../settings/origin";
import { communities } from "../state/community";

const setOrigin = (state: string | null) => Object.assign(globalThis, { history: { state } });

test("leaving the settings opens the page before them or, if it was deleted, the nearest one that exists", () => {
  setOrigin("/c/c1/x1");
  communities.set([{ id: "c1" } as Community]);
  assert.equal(originCommunity(), "c1");
  assert.equal(originPath(), "/c/c1", "the channel was deleted");
  communities.set([]);
  assert.equal(originCommunity(), undefined);
  assert.equal(originPath(), "/", "the community was deleted");
  setOrigin("/dm/g1");
  assert.equal(originPath(), "/dm/g1");
  setOrigin(null);
  assert.equal(originPath(), "/", "the settings were opened by a link");
});
