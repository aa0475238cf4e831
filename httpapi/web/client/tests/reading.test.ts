import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals";
import type { Message } from "../sdk/types";
import { Reading } from "../state/reading";
import { MessageWindow, type Page } from "../state/window";

const rowsInView = 10;

/** A conversation whose messages have their numbers as IDs, and a list that shows it. */
class World {
  all: Message[] = [];
  sent = 0;
  /** The last message that was marked as read. */
  marked = 0;
  readonly isLooking = signal(true);
  readonly messages: MessageWindow;
  readonly reading: Reading;

  constructor(maxRows: number) {
    const page = async (from: number, to: number): Promise<Page> => ({
      messages: this.all.slice(Math.max(0, from), to),
      hasOlder: from > 0,
      hasNewer: to < this.all.length,
    });
    const at = (messageId: string) => this.all.findIndex(({ id }) => id === messageId);
    this.messages = new MessageWindow(
      { kind: "channel", id: "c" },
      {
        maxRows,
        end: () => page(this.all.length - 50, this.all.length),
        around: (id) => (at(id) < 0 ? Promise.reject({ status: 404 }) : page(at(id) - 25, at(id) + 25)),
        older: (id) => page(at(id) - 50, at(id)),
        newer: (id) => page(at(id) + 1, at(id) + 51),
      },
    );
    this.reading = new Reading(this.messages, { isLooking: () => this.isLooking.value, ignores: () => false });
    this.reading.start();
    this.reading.readUpTo.subscribe((id) => {
      if (id) this.marked = Number(id);
    });
  }

  /** Stores messages without an event. */
  store(count: number) {
    const next = () => ({ id: String(++this.sent), sentAt: new Date(this.sent).toISOString() }) as Message;
    const added = Array.from({ length: count }, next);
    this.all.push(...added);
    return added;
  }

  deliver(count: number) {
    for (const message of this.store(count)) this.messages.add(message);
  }

  render() {
    const { messages, reading } = this;
    const showsEnd = messages.atEnd.value && messages.unseen().length <= rowsInView;
    messages.firstInView = showsEnd ? undefined : reading.firstUnseen.value;
    reading.show(messages.rows.value, showsEnd);
  }
}

async function opened(history: number, maxRows = 150) {
  const world = new World(maxRows);
  world.store(history);
  await world.messages.open(() => world.messages.toEnd());
  world.render();
  return world;
}

const absences: Record<string, (world: World, count: number) => unknown> = {
  "the page is hidden, unfocused or covered"(world, count) {
    world.isLooking.value = false;
    for (let i = 0; i < count; i++) {
      world.deliver(1);
      world.render();
    }
  },
  "a resumed session replays all at once"(world, count) {
    world.isLooking.value = false;
    world.deliver(count);
  },
  "a new session begins"(world, count) {
    world.store(count);
    return world.messages.refresh();
  },
  "a message overtakes the missed ones"(world, count) {
    world.store(count - 1);
    const refreshed = world.messages.refresh();
    world.deliver(1);
    world.render();
    return refreshed;
  },
  "the last seen message is deleted"(world, count) {
    world.all.pop();
    world.store(count);
    return world.messages.refresh();
  },
};

for (const [name, miss] of Object.entries(absences))
  for (const maxRows of [150, Number.POSITIVE_INFINITY])
    for (const history of [0, 5, 200])
      for (const count of [3, 30, 71, 400])
        test(`${name}: ${count} messages after ${history}, at most ${maxRows} rows`, async () => {
          const world = await opened(history, maxRows);
          await miss(world, count);
          world.isLooking.value = true;
          world.render();
          if (count > rowsInView) {
            assert.deepEqual([world.marked, world.reading.firstUnseen.value], [history, String(history + 1)]);
            assert.ok(world.messages.rows.value.length <= maxRows);
            await world.messages.toEnd();
            world.reading.skipToEnd();
            world.render();
          }
          assert.equal(world.marked, history + count);
        });

test("a user who watches follows any number of messages", async () => {
  const world = await opened(5);
  world.deliver(400);
  world.render();
  assert.equal(world.marked, 405);
});

test("a list continues after what the user has read in another tab", async () => {
  for (const [lastRead, firstUnseen] of [
    ["3", "6"],
    ["5", "6"],
    ["40", "41"],
    ["300", "301"],
    ["405", undefined],
  ] as const) {
    const world = await opened(5);
    world.isLooking.value = false;
    world.deliver(400);
    await world.reading.continueAfter(lastRead);
    assert.equal(world.reading.firstUnseen.value, firstUnseen);
  }
});

test("a count finds the first unread message", async () => {
  for (const [count, first] of [
    [0, undefined],
    [1, "120"],
    [71, "50"],
    [500, "1"],
  ] as const)
    assert.equal(await (await opened(120)).messages.firstOfNewest(count), first);
});
