import assert from "node:assert/strict";
import { test } from "node:test";
import { PendingWork } from "../wire/pending-work";
import { FakeClock } from "./fake-clock";

function setUp() {
  const clock = new FakeClock();
  const work = new PendingWork(clock);
  const reports: boolean[] = [];
  work.onSettledChange = (isSettled) => reports.push(isSettled);
  return { clock, work, reports };
}

test("the page is unsettled immediately, and settled only after all work has ended", () => {
  const { clock, work, reports } = setUp();
  const [endFirst, endSecond] = [work.begin(), work.begin()];
  assert.deepEqual(reports, [false]);
  endFirst();
  endFirst();
  clock.advance(1000);
  assert.deepEqual(reports, [false]);
  endSecond();
  assert.deepEqual(reports, [false]);
  clock.advance(0);
  assert.deepEqual(reports, [false, true]);
});

test("chained steps leave no gap, even if one fails", async () => {
  const { clock, work, reports } = setUp();
  await work.track(Promise.reject(new Error("no code"))).catch(() => work.after(20, () => work.after(30, () => {})));
  clock.advance(49);
  assert.ok(!reports.includes(true));
  clock.advance(1);
  assert.equal(reports.at(-1), true);
});

test("a canceled timer neither runs nor counts", () => {
  const { clock, work, reports } = setUp();
  work.after(250, () => assert.ok(false, "the timer has run"))();
  clock.advance(0);
  assert.deepEqual(reports, [false, true]);
  clock.advance(250);
});
