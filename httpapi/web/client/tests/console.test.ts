import assert from "node:assert/strict";
import { mock, test } from "node:test";
import "./browser";
import { dotsOf, scaleOf } from "../console/dots";
import { layOut } from "../console/layout";
import type { Console, ConsoleEvent, ConsoleFigures, ConsoleNode } from "../sdk/types";
import { follow, messageRate, quantile, snapshot, watch } from "../state/console";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

const figures = (channels: number, calls = 0): ConsoleFigures => ({
  connections: 0,
  resumable: 0,
  actors: { channel: channels, user: 2 * channels },
  calls,
  recordings: 0,
  queuedRows: 0,
  databaseUsed: 0,
  databaseCapacity: 0,
});
const node = (name: string, channels = 3, calls = 0): ConsoleNode => ({
  id: `${name} 1`,
  name,
  state: "ACTIVE",
  version: "",
  startedAt: null,
  processor: 0,
  memory: 0,
  rates: [],
  figures: figures(channels, calls),
});
const at = (seconds: number) => new Date(1_000_000_000 + seconds * 1000).toISOString();
const answer = (seconds: number, names: string[], more: Partial<Console> = {}): Console => ({
  at: at(seconds),
  nodeCount: names.length,
  nodes: names.map((name) => node(name)),
  total: figures(3),
  channels: [],
  messages: [0, 0, 0],
  lastPeriod: 100_000_000,
  mailboxWait: { bounds: [1, 10], counts: [0, 0, 0] },
  commitTime: { bounds: [1, 10], counts: [0, 0, 0] },
  events: [],
  ...more,
});
const failure = (name: string, seconds: number): ConsoleEvent => ({
  type: "FAILED",
  at: at(seconds),
  node: `${name} 1`,
  name,
});

test("a node that failed stays in its place for a moment, and gets the place back", () => {
  const names = () => shown.places.map(({ name, left }) => (left ? `${name} ${left}` : name));
  let shown = follow(undefined, answer(0, ["b", "c", "d"]));
  const events = [failure("b", 10)];
  shown = follow(shown, answer(11, ["c", "d"], { events }));
  assert.deepEqual(names(), ["b FAILED", "c", "d"]);
  shown = follow(shown, answer(12, ["a", "b", "c", "d"], { events }));
  assert.deepEqual(names(), ["b", "c", "d", "a"], "it runs again, and a new one comes last");
  shown = follow(shown, answer(13, ["a", "c", "d"], { events: [failure("b", 13)] }));
  shown = follow(shown, answer(60, ["a", "c", "d"], { events: [failure("b", 13)] }));
  assert.deepEqual(names(), ["c", "d", "a"]);
});

test("the messages of a node that failed stay in the curve", () => {
  const before = follow(undefined, answer(0, ["a", "b"], { messages: [5, 7, 4] }));
  const after = follow(before, answer(10, ["a"], { messages: [3, 2, 1], lastPeriod: 100_000_001 }));
  assert.deepEqual(after.now.messages, [7, 4, 1]);
  assert.equal(messageRate({ ...after.now, lastPeriod: Date.parse(after.now.at) / 10_000 - 1 }), 0.25);
});

test("waiting times are those of the last minutes, and begin anew when a node leaves", () => {
  const times = (...counts: number[]) => ({ mailboxWait: { bounds: [1, 10], counts } });
  const first = follow(undefined, answer(0, ["a"], times(1000, 0, 0)));
  assert.ok(first.sinceStart);
  const second = follow(first, answer(20, ["a"], times(1010, 90, 0)));
  assert.deepEqual([second.sinceStart, second.mailboxWait.counts], [false, [10, 90, 0]]);
  assert.deepEqual([quantile(second.mailboxWait, 0.05), quantile(second.mailboxWait, 0.5)], [1, 10]);
  const third = follow(second, answer(40, ["a"], times(500, 90, 3)));
  assert.deepEqual([third.sinceStart, third.mailboxWait.counts], [true, [500, 90, 3]]);
  assert.equal(quantile(third.mailboxWait, 1), Number.POSITIVE_INFINITY);
});

test("a node has a limited number of dots, and nodes do not touch each other", () => {
  const large = node("a", 400_000, 1000);
  const dots = dotsOf(large, 100, scaleOf([large]));
  const count = (kind: string) =>
    dots.filter((group) => group.kind === kind).reduce((sum, { path }) => sum + path.split("M").length - 1, 0);
  assert.ok(count("channel") + count("call") + count("other") <= 262);
  assert.ok(count("call") > 0 && count("other") > count("channel"));
  for (const [width, height] of [
    [1100, 650],
    [680, 500],
    [390, 440],
  ] as const)
    for (let n = 1; n <= 24; n++) {
      const { spots, radius } = layOut(n, width, width < 600 && n > 5 ? n * 64 : height);
      assert.equal(spots.length, n);
      for (const [i, a] of spots.entries())
        for (const b of spots.slice(i + 1))
          assert.ok(Math.hypot(a.x - b.x, a.y - b.y) > 2 * radius, `${n} nodes in ${width} px touch`);
    }
});

test("the server is asked only while somebody looks", async () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const page = document as unknown as { hidden: boolean; addEventListener: (name: string, run: () => void) => void };
  const listeners: (() => void)[] = [];
  page.addEventListener = (name, run) => name === "visibilitychange" && listeners.push(run);
  Object.assign(page, { removeEventListener() {} });
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  socket.receive({ ev: "ready", d: { session: "s" } });
  const asked = () => socket.requests("console.get").length;
  const reply = async () => {
    socket.receive({ id: socket.requests("console.get").at(-1)?.id, ok: answer(asked(), ["a"]) });
    for (let i = 0; i < 10; i++) await Promise.resolve();
  };

  const stop = watch();
  assert.equal(asked(), 1);
  mock.timers.tick(60_000);
  assert.equal(asked(), 1, "there is one request at a time");
  await reply();
  assert.equal(snapshot.value?.now.at, at(1));
  mock.timers.tick(2000);
  assert.equal(asked(), 2);
  page.hidden = true;
  await reply();
  mock.timers.tick(60_000);
  assert.equal(asked(), 2, "nothing is asked for a hidden page");
  page.hidden = false;
  for (const run of listeners) run();
  assert.equal(asked(), 3);
  stop();
  await reply();
  mock.timers.tick(60_000);
  assert.equal(asked(), 3, "nothing is asked after the page was left");
  mock.timers.reset();
});
