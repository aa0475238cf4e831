import assert from "node:assert/strict";
import { mock, test } from "node:test";
import "./browser";
import { watch, watched } from "../call/watching";
import { type Call, call, callers } from "../state/call";

/** Lets seconds pass in a state of the call, and returns whether the user still watches. */
function watchesAfter(seconds: number, state: Call["state"], sharing: boolean, id = "workshop") {
  call.value = { where: { kind: "channel", id }, since: 0, state };
  callers.value = [{ id: "bea", muted: false, hasCamera: false, watching: [], sharing }];
  mock.timers.tick(1000 * seconds);
  return watched.value.includes("bea");
}

test("watching outlasts reconnects, but not the stream or the call", () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  assert.equal(watchesAfter(0, "connected", true), false);
  watch("bea");
  assert.equal(watchesAfter(600, "lost", false), true);
  assert.equal(watchesAfter(29, "connected", false), true);
  assert.equal(watchesAfter(600, "connected", true), true);
  assert.equal(watchesAfter(30, "connected", false), false);
  watch("bea");
  assert.equal(watchesAfter(0, "connected", true, "lounge"), false);
  mock.timers.reset();
});
