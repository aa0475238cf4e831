import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { isAt, type Movable, nextPlace, type Place } from "../channel/place";
import type { Category, Channel } from "../sdk/types";
import { groupChannels } from "../state/category";

const categories = ["dock", "empty", "mill"].map((id) => ({ id }) as Category);
const channel = (id: string, categoryId: string | null, more = {}) =>
  ({ id, categoryId, type: "TEXT", ...more }) as Channel;
const channels = [
  channel("radio", "dock", { type: "VOICE" }),
  channel("lobby", null),
  channel("quay", "dock"),
  channel("old", "dock", { archivedAt: "2020-01-01T00:00:00.000Z" }),
  channel("crane", "dock"),
  channel("slip", "dock"),
  channel("wheel", "mill"),
  channel("stray", "unknown"),
];
const groups = groupChannels(categories, channels);
const named = (name: string) => [...channels, ...categories].find(({ id }) => id === name) as Movable;

test("groups have text before voice and no archived channels, and a channel of an unknown category stays visible", () => {
  assert.deepEqual(
    groups.map(({ channels }) => channels.map(({ id }) => id)),
    [["lobby", "stray"], ["quay", "crane", "slip", "radio"], [], ["wheel"]],
  );
});

const steps: [string, 1 | -1, Place | undefined][] = [
  ["lobby", -1, undefined],
  ["stray", 1, { categoryId: "dock", beforeId: "quay" }],
  ["quay", -1, {}],
  ["quay", 1, { categoryId: "dock", beforeId: "slip" }],
  ["crane", -1, { categoryId: "dock", beforeId: "quay" }],
  ["crane", 1, { categoryId: "dock" }],
  ["slip", 1, { categoryId: "empty" }],
  ["radio", -1, {}],
  ["wheel", 1, undefined],
  ["old", 1, undefined],
  ["dock", -1, undefined],
  ["dock", 1, { beforeId: "mill" }],
  ["empty", 1, {}],
  ["mill", -1, { beforeId: "empty" }],
];
for (const [name, step, want] of steps)
  test(`${name} one step ${step < 0 ? "up" : "down"}`, () => {
    const place = nextPlace(named(name), step, groups);
    assert.equal(JSON.stringify(place), JSON.stringify(want));
    if (place) assert.equal(isAt(named(name), place, groups), false);
  });

test("a drop beside the dragged row is no move", () => {
  assert.ok(isAt(named("quay"), { categoryId: "dock", beforeId: "crane" }, groups));
  assert.ok(isAt(named("slip"), { categoryId: "dock" }, groups));
  assert.ok(isAt(named("mill"), {}, groups));
});
