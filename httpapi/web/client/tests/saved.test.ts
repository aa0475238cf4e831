import assert from "node:assert/strict";
import { test } from "node:test";
import { presets, problemOf } from "../notice/reminder-time";
import { inputValueOf } from "../text/format";

const { env } = (globalThis as unknown as { process: { env: { TZ?: string } } }).process;
env.TZ = "Europe/Paris"; // its clocks change on March 28 and October 31, 2027

test("presets count hours as they pass, and mornings by the clock", () => {
  for (const [now, preset, want] of [
    ["2027-03-27T23:30", "in3Hours", "2027-03-28T03:30"],
    ["2027-03-27T23:30", "tomorrow", "2027-03-28T09:00"],
    ["2027-10-31T00:30", "nextMonday", "2027-11-01T09:00"],
    ["2027-11-01T08:00", "nextMonday", "2027-11-08T09:00"],
  ] as const)
    assert.equal(inputValueOf(presets[preset](new Date(now))), want);
});

test("a custom time must exist, and be within the next year", () => {
  for (const [value, want] of [
    ["2027-03-28T02:30", "skipped"],
    ["2027-10-31T02:30", undefined],
    ["2027-03-01T12:00", "past"],
    ["2028-03-02T12:00", "tooFar"],
    ["20270-03-02T12:00", "tooFar"],
  ] as const)
    assert.equal(problemOf(value, new Date("2027-03-01T12:00")), want, value);
});
