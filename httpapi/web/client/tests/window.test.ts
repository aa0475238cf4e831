import assert from "node:assert/strict";
import { test } from "node:test";
import type { Message } from "../sdk/types";
import { MessageWindow, type Page, type Source } from "../state/window";

const message = (n: number) => ({ id: `m${n}`, sentAt: new Date(n).toISOString() }) as Message;
const range = (from: number, to: number) => Array.from({ length: Math.max(0, to - from) }, (_, i) => message(from + i));

/** The source of a conversation with a number of messages, which may grow. Its pages have 50 messages. */
function sourceWith(count: () => number): Source {
  const numberOf = (id: string) => Number(id.slice(1));
  const page = (from: number, to: number): Page => {
    const [first, last] = [Math.max(0, from), Math.min(count(), to)];
    return { messages: range(first, last), hasOlder: first > 0, hasNewer: last < count() };
  };
  return {
    maxRows: 150,
    end: async () => page(count() - 50, count()),
    around: async (id) => page(numberOf(id) - 25, numberOf(id) + 25),
    older: async (id) => page(numberOf(id) - 50, numberOf(id)),
    newer: async (id) => page(numberOf(id) + 1, numberOf(id) + 51),
  };
}

const open = (of: Source) => new MessageWindow({ kind: "channel", id: "c" }, of);
const numbersIn = (window: MessageWindow) => window.rows.peek().map(({ id }) => Number(id.slice(1)));

/** Checks that the window contains every message between its first and its last one, each once. */
function checkNoGaps(window: MessageWindow) {
  const all = numbersIn(window);
  assert.deepEqual(
    all,
    range(all[0] ?? 0, (all[0] ?? 0) + all.length).map(({ id }) => Number(id.slice(1))),
  );
}

test("scrolling up and down again shows every message once, in bounded memory", async () => {
  const window = open(sourceWith(() => 1000));
  await window.toEnd();
  for (let i = 0; i < 25; i++) {
    await window.older();
    checkNoGaps(window);
    assert.ok(window.rows.peek().length <= 150);
  }
  assert.equal(numbersIn(window)[0], 0);
  assert.ok(window.atStart.peek() && !window.atEnd.peek());
  for (let i = 0; i < 25; i++) await window.newer();
  checkNoGaps(window);
  assert.equal(numbersIn(window).at(-1), 999);
  assert.ok(window.atEnd.peek());
});

test("a message that arrives while a page loads is shown once", async () => {
  let count = 100;
  const window = open(sourceWith(() => count));
  const loading = window.toEnd();
  await Promise.resolve();
  count = 101;
  window.add(message(100));
  await loading;
  window.add(message(100));
  checkNoGaps(window);
  assert.equal(numbersIn(window).at(-1), 100);
});

test("a message that is deleted while a page loads does not appear", async () => {
  const window = open(sourceWith(() => 100));
  const loading = window.toEnd();
  await Promise.resolve();
  window.remove("m99");
  await loading;
  assert.ok(!window.has("m99"));
});

test("when the user reads older messages, they stay in the window while many new ones arrive", async () => {
  const window = open(sourceWith(() => 1000));
  await window.goTo("m500");
  const before = numbersIn(window);
  for (let n = 1000; n < 1300; n++) window.add(message(n));
  assert.deepEqual(numbersIn(window), before);
});
