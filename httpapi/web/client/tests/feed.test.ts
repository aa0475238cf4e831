import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { Feed } from "../sdk/feed";
import { EventHandlers } from "../sdk/handlers";
import type { ListMessageRange, Message } from "../sdk/types";

declare const setImmediate: (run: (value: unknown) => void) => void;
const settle = () => new Promise(setImmediate);

/** A channel, its events, and a reader. */
class World {
  readonly handlers = new EventHandlers((error) => assert.ok(false, `${error}`));
  stored: { seq: number; message: Message }[] = [];
  lastSeq = 0;
  seqAtBegin = 0;
  epoch = 1;
  count = 0;
  requests = 0;
  downloaded = 0;
  isConnected = true;
  readonly received: string[] = [];
  readonly #end = new AbortController();

  async begin(last = 0) {
    const range = async (request: ListMessageRange) => {
      const { seq = 0, older = 0, newer = 0 } = request as Record<string, number>;
      this.requests++;
      const before = this.stored.filter((entry) => entry.seq < seq);
      const after = this.stored.filter((entry) => entry.seq >= seq);
      const messages = [...(older ? before.slice(-older) : []), ...after.slice(0, newer)].reverse();
      const answer = { messages, lastSeq: this.lastSeq };
      this.downloaded += messages.length;
      await settle();
      return answer;
    };
    const feed = new Feed({ handlers: this.handlers, userId: "me", range }, { channelId: "c" });
    this.seqAtBegin = this.lastSeq;
    await feed.begin({ last });
    void (async () => {
      for await (const { clientNonce = "" } of feed.read(this.#end.signal)) this.received.push(clientNonce);
    })().catch((reason) => assert.equal(reason, this.#end.signal.reason));
  }

  send(clientNonce = `m${this.count}`) {
    const message = { id: `${++this.count}`, clientNonce, sentAt: new Date(this.count).toISOString() } as Message;
    this.stored.push({ seq: this.lastSeq + 1, message });
    this.publish("newMessage", { message });
  }

  publish(ev: string, d: unknown) {
    const frame = { ev, d, ch: "channel:c", ep: this.epoch, seq: ++this.lastSeq };
    if (this.isConnected) this.handlers.handle(frame);
  }

  /** Loses the last seqs, and returns their messages. */
  crash(lost: number) {
    this.epoch++;
    this.lastSeq = Math.max(this.seqAtBegin, this.lastSeq - lost); // the server answers only once all is stored
    return this.stored.splice(this.stored.filter(({ seq }) => seq <= this.lastSeq).length);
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

  end = () => this.#end.abort();
}

const actions = {
  send: (world: World, n: number) => {
    for (let i = 0; i < n; i++) world.send();
  },
  reply: (world: World) => world.publish("newThreadReply", {}),
  delete: (world: World, n: number) => world.stored.splice(-1 - (n % 5), 1),
  crash: (world: World, n: number) => world.crash(n),
  retryAfterCrash: (world: World, n: number) => {
    for (const { message } of world.crash(n)) world.send(message.clientNonce);
  },
  disconnect: (world: World) => {
    world.isConnected = false;
  },
  reconnect: (world: World) => world.reconnect(),
  step: settle,
  catchUp: (world: World) => world.catchUp(),
};

test("a feed has each stored message once and in order, whatever is lost", async () => {
  const size = fc.oneof(fc.nat(3), fc.nat(150));
  const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(actions)), size), { maxLength: 25, size: "max" });
  const property = fc.asyncProperty(fc.nat(3), steps, async (history, plan) => {
    const world = new World();
    for (let i = 0; i < history; i++) world.send(`old${i}`);
    await world.begin();
    for (const [name, n] of plan) {
      const result = actions[name as keyof typeof actions](world, n);
      if (result instanceof Promise) await result;
    }
    if (!world.isConnected) world.reconnect();
    await world.catchUp();
    world.end();
    const wanted = world.stored.map(({ message }) => message.clientNonce ?? "").filter((key) => !key.startsWith("old"));
    assert.deepEqual(
      world.received.filter((key) => wanted.includes(key) || key.startsWith("old")),
      wanted,
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});

test("consecutive events cost no requests, and a long history no repeats", async () => {
  const world = new World();
  await world.begin();
  world.send();
  await world.catchUp();
  const before = world.requests;
  for (let i = 0; i < 1500; i++) {
    world.send();
    world.publish("newThreadReply", {});
    await settle();
  }
  assert.equal(world.requests, before);
  world.stored.splice(100); // moderators have deleted all that the feed remembers
  world.reconnect();
  world.send();
  await world.catchUp();
  world.end();
  assert.equal(world.received.length, 1502);
});

test("a message that is sent again after a crash arrives again only for a program that handles deletions", async () => {
  for (const handlesDeletions of [false, true]) {
    const world = new World();
    if (handlesDeletions) world.handlers.on("deleteMessage", () => undefined);
    await world.begin();
    world.send();
    await world.catchUp();
    actions.retryAfterCrash(world, 1);
    await world.catchUp();
    world.end();
    assert.deepEqual(world.received, handlesDeletions ? ["m0", "m0"] : ["m0"]);
  }
});

test("the last messages are downloaded once", async () => {
  const world = new World();
  for (let i = 0; i < 60; i++) world.send();
  await world.begin(50);
  await world.catchUp();
  world.end();
  assert.deepEqual([world.received.length, world.received[0], world.downloaded], [50, "m10", 51]);
});
