import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import "./browser";
import { go, ownAddress, parse, pathOf } from "../state/route";
import { historyPaths } from "./browser";

test("a path that was made for a page opens this page", () => {
  assert.deepEqual(parse(pathOf.channel("c1", "x2", "m3")), {
    at: "community",
    communityId: "c1",
    channelId: "x2",
    messageId: "m3",
  });
  assert.deepEqual(parse(pathOf.event("c1", "e2")), { at: "community", communityId: "c1", events: { openId: "e2" } });
  assert.deepEqual(parse("/c/c1/x2?thread=m3"), parse("/c/c1/x2"));
  assert.deepEqual(parse("/#/join/CODE%20"), { at: "join", code: "CODE" });
  assert.deepEqual(parse("/join/CODE"), { at: "join", code: "CODE" });
});

test("links of Semaphore Chat lead to the same conversation, message or thread", () => {
  for (const [theirs, ours] of [
    ["/#/community/C", "/c/C/"],
    ["/#/community/C/channel/X", "/c/C/X"],
    ["/#/community/C/channel/X/search", "/c/C/X"],
    ["/#/community/C/channel/X?highlight=M", "/c/C/X/M"],
    ["/#/community/C/channel/X?highlight=T&thread=T", "/c/C/X?thread=T"],
    ["/#/community/C/channel/X?thread=T", "/c/C/X?thread=T"],
    ["/#/community/C/channel/X?highlight=M&thread=T", "/c/C/X/M"],
    ["/#/community/C/settings/roles", "/c/C/"],
    ["/#/direct-messages", "/"],
    ["/#/direct-messages/G", "/dm/G"],
    ["/#/direct-messages/G?highlight=M", "/dm/G/M"],
    ["/#/direct-messages?group=G&highlight=T&thread=T", "/dm/G?thread=T"],
    ["/#/direct-messages?group=../../api&highlight=//other.test", "/"],
    ["/#/community/C/channel/X?highlight=../../../api/users", "/c/C/X"],
    ["/#/join/CODE", "/#/join/CODE"],
    ["/wiki#/community/C", "/wiki#/community/C"],
  ])
    assert.equal(ownAddress(new URL(`https://chat.test${theirs}`)).href, `https://chat.test${ours}`, theirs);
});

test("every path has a route", async () => {
  await fc.assert(
    fc.property(fc.webPath(), (path) => assert.ok(parse(path).at)),
    { seed: 3, numRuns: 1000 },
  );
  assert.ok(parse("/c/%E0%A4%A/x").at); // badly encoded
});

test("opening the open path again adds nothing to the history", () => {
  go("/c/one/two");
  go("/c/one/two");
  assert.deepEqual(historyPaths, ["/", "/c/one/two"]);
});

test("the history entries of settings pages contain the path from which the user opened the settings", () => {
  go("/c/c1/x2");
  for (const path of ["/settings/profile", "/c/c1/settings/roles", "/instance/users"]) {
    go(path);
    assert.equal(history.state, "/c/c1/x2");
  }
  go("/inbox");
  assert.equal(history.state, null);
});
