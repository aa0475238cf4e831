import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { AccountFeed, type AccountPosition } from "../sdk/account-feed";
import { EventHandlers } from "../sdk/handlers";
import type { ListMessageRange, Message } from "../sdk/types";

declare const setImmediate: (run: (value: unknown) => void) => void;
const settle = () => new Promise(setImmediate);

/** Channels, their events, and a bot that stores its position after each message. */
class World {
  readonly channels = new Map<string, { seq: number; message: Message }[]>();
  readonly received: Message[] = [];
  handlers = new EventHandlers((error) => assert.ok(false, `${error}`));
  position?: AccountPosition;
  isConnected = true;
  requests = 0;
  #now = 1e12;
  #end = new AbortController();

  async #answer<T>(answer: T): Promise<T> {
    this.requests++;
    await settle();
    return answer;
  }

  #range = ({ channelId, sentAt, ...request }: ListMessageRange) => {
    const { seq = 0, older = 0, newer = 0 } = request as Record<string, number>;
    const all = this.channels.get(channelId ?? "") ?? [];
    const start = all.filter((entry) => (sentAt ? entry.message.sentAt < sentAt : entry.seq < seq)).length;
    return this.#answer({
      messages: all.slice(Math.max(0, start - older), start + newer).reverse(),
      lastSeq: all.length,
    });
  };

  #latest = () =>
    this.#answer({
      at: new Date(this.#now).toISOString(),
      conversations: [...this.channels].map(([channelId, all]) => ({
        channelId,
        seq: all.length,
        sentAt: all.at(-1)?.message.sentAt ?? "",
      })),
    });

  async start() {
    this.stop();
    this.#end = new AbortController();
    const { signal } = this.#end;
    this.handlers = new EventHandlers((error) => assert.ok(false, `${error}`));
    this.isConnected = true;
    const feed = new AccountFeed({ handlers: this.handlers, userId: "me", range: this.#range, latest: this.#latest });
    await feed.begin(this.position);
    this.position = feed.position();
    void (async () => {
      for await (const message of feed.read(signal)) {
        if (signal.aborted) return;
        this.received.push(message);
        this.position = feed.position();
      }
    })().catch((reason) => assert.equal(reason, signal.reason));
  }

  stop = () => this.#end.abort();

  send(channelId: string) {
    const all = this.channels.get(channelId) ?? [];
    this.#now += 60_000;
    const seq = all.length + 1;
    const message = { id: `${channelId} ${seq}`, channelId, sentAt: new Date(this.#now).toISOString() } as Message;
    this.channels.set(channelId, [...all, { seq, message }]);
    if (this.isConnected)
      this.handlers.handle({ ev: "newMessage", d: { message }, ch: `channel:${channelId}`, ep: 1, seq });
  }

  reconnect() {
    this.isConnected = true;
    this.handlers.resync();
  }

  async catchUp() {
    for (let before = -1; before !== this.requests;) {
      before = this.requests;
      await settle();
      await settle();
    }
  }
}

const actions = {
  send: (world: World, channel: number) => world.send(`c${channel}`),
  flood: (world: World, channel: number) => {
    for (let i = 0; i < 130; i++) world.send(`c${channel}`);
  },
  disconnect: (world: World) => {
    world.isConnected = false;
  },
  reconnect: (world: World) => world.reconnect(),
  restart: (world: World) => world.start(),
  step: settle,
  catchUp: (world: World) => world.catchUp(),
};

test("a bot gets each new message once and in its conversation's order, across outages and its own restarts", async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(actions)), fc.nat(4)), { maxLength: 25, size: "max" });
  const property = fc.asyncProperty(steps, async (plan) => {
    const world = new World();
    world.send("c0");
    await world.start();
    for (const [name, channel] of plan) {
      const result = actions[name as keyof typeof actions](world, channel);
      if (result instanceof Promise) await result;
    }
    if (!world.isConnected) world.reconnect();
    await world.catchUp();
    world.stop();
    for (const [id, all] of world.channels)
      assert.deepEqual(
        world.received.filter(({ channelId }) => channelId === id).map((message) => message.id),
        all.slice(id === "c0" ? 1 : 0).map(({ message }) => message.id),
      );
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test("catching up costs no request for a silent channel", async () => {
  const world = new World();
  for (let i = 0; i < 200; i++) world.send(`c${i}`);
  await world.start();
  await world.catchUp();
  world.isConnected = false;
  world.send("c7");
  world.requests = 0;
  world.reconnect();
  await world.catchUp();
  world.stop();
  assert.deepEqual([world.requests, world.received.map(({ id }) => id)], [2, ["c7 2"]]);
});
