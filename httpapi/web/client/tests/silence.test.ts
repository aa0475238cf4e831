import assert from "node:assert/strict";
import { test } from "node:test";
import { type PathStats, silenceCounter } from "../call/silence";

test("a call is silent only while neither media nor keepalives arrive", () => {
  const wifi = { id: "wifi", bytesReceived: 900, responsesReceived: 5 };
  const mobile = { id: "mobile", bytesReceived: 0, responsesReceived: 0 };
  const uncounted = { id: "wifi", bytesReceived: 900 };
  const cases: [string, PathStats[][], number[]][] = [
    ["media", [[wifi], [wifi], [{ ...wifi, bytesReceived: 901 }]], [0, 1, 0]],
    ["keepalives", [[wifi], [{ ...wifi, responsesReceived: 6 }]], [0, 0]],
    ["another network", [[wifi], [], [], [mobile], [{ ...mobile, responsesReceived: 1 }]], [0, 1, 2, 3, 0]],
    ["no count of keepalives", [[uncounted], [uncounted]], [0, 0]],
    ["no stats", [[], []], [0, 0]],
  ];
  for (const [name, polls, want] of cases) assert.deepEqual(polls.map(silenceCounter()), want, name);
});
