import assert from "node:assert/strict";
import { test } from "node:test";
import { batch, signal } from "@preact/signals";
import { Failure } from "../sdk/failure";
import { EventHandlers } from "../sdk/handlers";
import { keepAlive } from "../sdk/keep-alive";
import { Refusals } from "../sdk/refusal";
import { type ConnectionState, Socket, type TransportListener } from "../sdk/socket";
import { AccessToken } from "../sdk/token";
import { FakeClock } from "./fake-clock";

// This file does not import ./browser: a Socket needs nothing of a browser.

declare const setImmediate: (run: (value: unknown) => void) => void;
/** Lets the promises that are resolved run their callbacks. */
const settle = () => new Promise(setImmediate);

/** The server's end of one websocket. */
class Peer {
  readonly sent: { id?: number; n?: number; op: string; d: Record<string, unknown> }[] = [];
  readonly listener: TransportListener;
  closedWith?: number | "no code";

  constructor(listener: TransportListener) {
    this.listener = listener;
  }
  send(text: string) {
    this.sent.push(JSON.parse(text));
  }
  close(code?: number) {
    this.closedWith = code ?? "no code";
  }
  /** Accepts the websocket. Returns the payload of the client's hello. */
  async open() {
    this.listener.opened();
    await settle();
    return this.sent[0]?.d ?? {};
  }
  emit(frame: object) {
    this.listener.received(JSON.stringify(frame));
  }
  /** Closes the websocket; 1006 means that it broke. */
  end(code = 1006, reason = "") {
    this.listener.closed(code, reason);
  }
  requests(op: string) {
    return this.sent.filter((frame) => frame.op === op);
  }
}

/** A socket in an environment that the test controls. */
class World {
  readonly clock = new FakeClock();
  readonly peers: Peer[] = [];
  readonly thrown: unknown[] = [];
  readonly handlers = new EventHandlers((error) => this.thrown.push(error));
  /** The ids of the messages in the events "deleteMessage" that the client has handled. */
  readonly handled: string[] = [];
  resyncs = 0;
  pendingWork = 0;
  hidden = false;
  random = 0.5;
  token = "first";
  renewal: Promise<unknown> = Promise.resolve();
  renew = async (): Promise<unknown> => {
    this.token = "renewed";
    return this.token;
  };

  readonly status = {
    state: signal<ConnectionState>("closed"),
    retryAt: signal(0),
    userId: signal(""),
    isReplaying: signal(false),
  };
  readonly socket = new Socket({
    clock: this.clock,
    open: (listener) => {
      this.peers.push(new Peer(listener));
      return this.peer;
    },
    token: { current: () => this.token, ready: () => this.renewal, renew: () => this.renew() },
    handlers: this.handlers,
    status: this.status,
    hello: { mode: "focused", client: { name: "test" } },
    page: {
      beginWork: () => {
        this.pendingWork++;
        return () => this.pendingWork--;
      },
      isHidden: () => this.hidden,
      batch,
    },
    random: () => this.random,
    refusals: new Refusals(this.clock, () => 0),
  });

  constructor() {
    this.handlers.on("deleteMessage", ({ messageId }) => this.handled.push(messageId));
    this.handlers.onResync(() => this.resyncs++);
  }
  /** The websocket that the client has opened last. */
  get peer() {
    return this.peers.at(-1) as Peer;
  }
  get state() {
    return this.status.state.value;
  }
  /** Lets the time pass until the client connects again. Returns that time in ms. */
  awaitRetry() {
    const delay = this.status.retryAt.value - this.clock.now();
    const before = this.peers.length;
    this.clock.advance(delay - 1);
    assert.equal(this.peers.length, before, "the client connects too early");
    this.clock.advance(1);
    assert.equal(this.peers.length, before + 1, "the client does not connect");
    return delay;
  }
}

const ready = { ev: "ready", d: { session: "s1" } };
const resumed = { ev: "resumed", d: { session: "s2" } };
const event = (n: number) => ({ n, ev: "deleteMessage", ch: "channel:x", ep: 3, seq: n, d: { messageId: `m${n}` } });
const busy = { code: "unavailable", status: 503, message: "busy", retryAfterMs: 700 };
/** "ok", or the code of the failure. */
const outcomeOf = (request: Promise<unknown>) =>
  request.then(
    () => "ok",
    ({ code }: Failure) => code,
  );

async function online(greeting: object = ready) {
  const world = new World();
  world.socket.connect();
  await world.peer.open();
  world.peer.emit(greeting);
  return world;
}

test("a socket has timers only while it has a session", async () => {
  const unused = new World();
  assert.deepEqual([unused.clock.timers.size, unused.peers.length, unused.state], [0, 0, "closed"]);

  const { socket, status, clock, peer } = await online();
  const list = outcomeOf(socket.read("community.mine", {}));
  socket.ping();
  socket.disconnect();
  assert.deepEqual([clock.timers.size, peer.closedWith, status.state.value], [0, 1000, "closed"]);
  assert.equal(await list, "offline");
});

test("the hello waits for a token that is being renewed", async () => {
  const world = new World();
  let finish = (_: unknown) => {};
  world.renewal = new Promise((resolve) => {
    finish = resolve;
  });
  world.socket.connect();
  assert.deepEqual(await world.peer.open(), {});
  world.token = "renewed";
  finish(undefined);
  await settle();
  assert.equal(world.peer.requests("hello")[0]?.d.token, "renewed");
});

test("after a broken connection the client resumes its session and repeats reads, but no commands", async () => {
  const world = await online();
  const list = world.socket.read("community.mine", {});
  const change = outcomeOf(world.socket.command("community.delete", { id: "c" }));
  world.peer.emit(event(1));
  world.peer.emit(event(2));
  world.peer.end();
  assert.equal(await change, "offline"); // the server may have executed it

  world.socket.retryNow();
  const { resume } = await world.peer.open();
  assert.deepEqual(resume, { session: "s1", n: 2, at: { "channel:x": [3, 2, 0, 3] } });
  world.peer.emit(resumed);
  world.peer.emit(event(3));
  world.peer.emit({ id: world.peer.requests("community.mine")[0]?.id, ok: [] });
  assert.deepEqual(await list, []);
  assert.deepEqual(world.handled, ["m1", "m2", "m3"]);
  assert.equal(world.peer.requests("community.delete").length, 0);
  assert.equal(world.resyncs, 1);
});

test("a session that can't be resumed starts again, and the client fetches everything", async () => {
  const world = await online();
  world.peer.emit(event(7));
  world.peer.end();
  world.awaitRetry();
  await world.peer.open();
  world.peer.emit({ ev: "reset", d: { reason: "expired" } });
  world.peer.emit({ ev: "ready", d: { session: "s3" } });
  assert.equal(world.resyncs, 2);
  world.peer.end();
  world.awaitRetry();
  assert.deepEqual((await world.peer.open()).resume, { session: "s3", n: 0, at: {} });
});

test("a resumed session is replaying until it has handled the missed events", async () => {
  const world = await online({ ev: "resumed", d: { session: "s2", replayed: 2 } });
  world.hidden = true; // events are handled immediately
  const states: boolean[] = [];
  world.handlers.on("deleteMessage", () => states.push(world.status.isReplaying.value));
  for (const n of [1, 2, 3]) world.peer.emit(event(n));
  assert.deepEqual(states, [true, true, false]);
});

test("only a gap of unknown extent makes the client fetch everything", async () => {
  for (const others of [false, true]) {
    const world = await online();
    world.peer.emit({ n: 1, ev: "gap", d: { messages: ["channel:x"], changes: [], others } });
    world.clock.advance(0);
    assert.equal(world.resyncs, others ? 2 : 1);
  }
});

test("the delay before a new connection doubles up to a limit, and starts again after a success", async () => {
  for (const { hidden, random, delays } of [
    { hidden: false, random: 0.5, delays: [250, 500, 1000, 2000, 4000, 5000, 5000, 5000] },
    { hidden: true, random: 0.5, delays: [250, 500, 1000, 2000, 4000, 8000, 15_000, 15_000] },
    { hidden: false, random: 0, delays: [125, 250] },
    { hidden: false, random: 1, delays: [375, 750] },
  ]) {
    const world = Object.assign(await online(), { hidden, random });
    const breakAndWait = () => {
      world.peer.end();
      assert.equal(world.state, "waiting");
      return world.awaitRetry();
    };
    assert.deepEqual(delays.map(breakAndWait), delays);
    await world.peer.open();
    world.peer.emit(resumed);
    assert.equal(breakAndWait(), delays[0]);
  }
});

test("retryNow replaces the planned attempt, and does nothing while connected", async () => {
  const world = await online();
  world.socket.retryNow();
  assert.equal(world.peers.length, 1);
  world.peer.end();
  world.socket.retryNow();
  world.clock.advance(1000);
  assert.equal(world.peers.length, 2);
});

test("the close code decides when the client connects again, and whether it resumes", async () => {
  for (const [code, reason, delay, resumes] of [
    [4000, '{"retryAfterMs":1200}', 1200, true],
    [4000, "going away", 250, true],
    [4012, '{"retryAfterMs":7000}', 7000, true],
    [4010, "", 250, true],
    [4011, "", 250, false],
  ] as const) {
    const world = await online();
    world.peer.end(code, reason);
    assert.equal(world.awaitRetry(), delay);
    assert.equal("resume" in (await world.peer.open()), resumes);
  }
});

test("when the login has ended, all requests fail and the client stays away", async () => {
  const world = await online();
  const before = outcomeOf(world.socket.read("community.mine", {}));
  world.peer.end(4004);
  const after = outcomeOf(world.socket.read("instance.public", {}));
  assert.deepEqual([await before, await after], ["offline", "offline"]);
  assert.deepEqual([world.state, world.clock.timers.size], ["ended", 0]);
});

test("a refused token is always renewed, and the client backs off while new ones are refused too", async () => {
  const world = await online();
  let renewals = 0;
  world.renew = async () => renewals++;
  world.peer.end(4003);
  await settle();
  assert.deepEqual([renewals, world.peers.length], [1, 2]);
  for (const delay of [1000, 4000, 5000]) {
    world.peer.end(4003);
    await settle();
    assert.equal(world.awaitRetry(), delay);
  }
  assert.equal(renewals, 4);
});

test("a token that has expired while the connection was broken is renewed at once, each time", async () => {
  const world = await online();
  for (const _ of [1, 2]) {
    world.token = "expired";
    world.peer.end();
    world.awaitRetry();
    world.peer.end(4003);
    await settle();
    assert.equal((await world.peer.open()).token, "renewed");
    world.peer.emit(ready);
  }
});

test("the client keeps renewing after failures, and waits as long as the server asks", async () => {
  const world = new World();
  const { renew } = world;
  world.socket.connect();
  for (const [status, retryAfterMs, delay] of [
    [0, 0, 500],
    [503, 0, 2000],
    [429, 60_000, 65_000],
  ] as const) {
    world.renew = () => Promise.reject(new Failure("refused", status, "", { retryAfterMs }));
    world.peer.end(4003);
    await settle();
    assert.equal(world.awaitRetry(), delay);
  }
  world.renew = renew;
  world.peer.end(4003);
  await settle();
  assert.equal((await world.peer.open()).token, "renewed");
});

test("a failed renewal ends the login only if the server has refused it", async () => {
  for (const [status, state] of [
    [401, "ended"],
    [503, "waiting"],
    [0, "waiting"],
  ] as const) {
    const world = await online();
    world.renew = () => Promise.reject(new Failure("refused", status, ""));
    world.peer.end(4003);
    await settle();
    assert.equal(world.state, state);
  }
});

test("a client that disconnects during a renewal stays disconnected", async () => {
  const world = await online();
  world.peer.end(4003);
  world.socket.disconnect();
  await settle();
  assert.deepEqual([world.state, world.peers.length], ["closed", 1]);
});

test("the client pings after a silence, and stays if the server answers", async () => {
  const { clock, peer, status } = await online();
  clock.advance(40_000);
  assert.equal(peer.requests("ping").length, 0);
  clock.advance(5000);
  assert.equal(peer.requests("ping").length, 1);
  peer.emit({ ev: "pong" });
  clock.advance(30_000);
  assert.deepEqual([peer.requests("ping").length, status.state.value], [1, "online"]);
});

test("the client leaves a connection that is silent, sooner if it expects a frame, and ignores it afterwards", async () => {
  const idle = await online();
  const asking = await online();
  void asking.socket.read("community.mine", {});
  const connecting = new World();
  connecting.socket.connect();
  for (const [world, ms] of [
    [idle, 50_000],
    [asking, 15_000],
    [connecting, 15_000],
  ] as const) {
    const silent = world.peer;
    world.clock.advance(ms - 1);
    assert.equal(silent.closedWith, undefined);
    world.clock.advance(1);
    assert.deepEqual([silent.closedWith, world.state], ["no code", "waiting"]);
    world.awaitRetry();
    silent.emit(ready);
    silent.end(4004);
    assert.equal(world.state, "connecting");
  }
});

test("a reply that takes longer than a ping may arrives on the next connection, and the longer timeout ends with it", async () => {
  const world = await online();
  const page = outcomeOf(world.socket.read("user.profile", {}));
  const first = world.peer;
  world.clock.advance(16_000);
  assert.ok(world.peer !== first);
  await world.peer.open();
  world.peer.emit(resumed);
  const second = world.peer;
  const answer = () => second.emit({ id: second.requests("user.profile").at(-1)?.id, ok: null });
  world.clock.advance(50_000); // 400 KB at 64 kbit/s
  answer();
  assert.deepEqual([await page, world.peer], ["ok", second]);

  void outcomeOf(world.socket.read("user.profile", {}));
  world.clock.advance(16_000);
  assert.ok(world.peer !== second);
});

test("the client waits for a slow page if the link has answered just before it", async () => {
  for (const isAlive of [true, false]) {
    const world = await online();
    const { peer } = world;
    void outcomeOf(world.socket.read("message.range", {}));
    assert.deepEqual(
      peer.sent.slice(-2).map(({ op }) => op),
      ["ping", "message.range"],
    );
    if (isAlive) peer.emit({ ev: "pong" });
    world.clock.advance(50_000);
    assert.equal(world.peer === peer, isAlive);
  }
});

test("the client resumes at once on another network", async () => {
  const page = new EventTarget();
  const connection = Object.assign(new EventTarget(), { type: "wifi" });
  Object.assign(globalThis, { addEventListener: page.addEventListener.bind(page) });
  Object.defineProperty(globalThis, "navigator", { value: { connection }, configurable: true });
  const world = await online();
  const stop = keepAlive(
    world.socket,
    new AccessToken(world.clock, async () => ""),
    new Refusals(world.clock, () => 0),
  );
  const connectionsAfter = (target: EventTarget, name: string) =>
    target.dispatchEvent(new Event(name)) && world.peers.length;
  assert.equal(connectionsAfter(connection, "change"), 1, "only the speed has changed");
  connection.type = "cellular";
  assert.equal(connectionsAfter(connection, "change"), 2);
  await world.peer.open();
  world.peer.emit(resumed);
  assert.equal(connectionsAfter(page, "offline"), 2);
  assert.equal(connectionsAfter(page, "online"), 3);
  assert.ok((await world.peer.open()).resume);
  stop();
});

test("without a connection a read waits, and a command fails", async () => {
  const world = new World();
  void world.socket.read("community.mine", {});
  world.socket.connect();
  world.socket.notify("typing.start", {});
  assert.equal(await outcomeOf(world.socket.command("community.delete", { id: "c" })), "offline");
  // What a subscriber asks for at this moment must be sent only once.
  world.status.state.subscribe((state) => state === "online" && void world.socket.read("instance.public", {}));
  await world.peer.open();
  world.peer.emit(ready);
  const sent = world.peer.sent.map(({ op }) => op);
  assert.deepEqual(sent, ["hello", "community.mine", "instance.public", "focus"]);
});

test("the client repeats a read while the server is busy or fails, but no command and nothing forbidden", async () => {
  const forbidden = { code: "forbidden", status: 403, message: "no" };
  for (const [send, err, times] of [
    ["read", busy, 25],
    ["read", { ...busy, code: "deadline" }, 5],
    ["command", busy, 1],
    ["read", forbidden, 1],
  ] as const) {
    const { socket, peer, clock } = await online();
    const outcome = outcomeOf(socket[send]("community.mine", {}));
    for (let n = 1; n <= times; n++) {
      peer.emit({ id: peer.requests("community.mine").at(-1)?.id, err });
      clock.advance(busy.retryAfterMs - 1);
      assert.equal(peer.requests("community.mine").length, n);
      clock.advance(1);
    }
    assert.equal(peer.requests("community.mine").length, times);
    assert.equal(await outcome, err.code);
  }
});

test("a read that the server was too busy for succeeds later", async () => {
  const { socket, peer, clock } = await online();
  const list = socket.read("community.mine", {});
  peer.emit({ id: peer.requests("community.mine")[0]?.id, err: busy });
  clock.advance(busy.retryAfterMs);
  peer.emit({ id: peer.requests("community.mine")[1]?.id, ok: [] });
  assert.deepEqual(await list, []);
});

test("an answer to an older request never replaces newer data", async () => {
  const { socket, peer } = await online();
  const older = socket.read("role.users", { communityId: "c", roleId: "r" });
  const newer = socket.read("role.users", { communityId: "c", roleId: "r" });
  const [first, second] = peer.requests("role.users");
  const users = [{ username: "ann" }];
  peer.emit({ id: second?.id, ok: users });
  assert.deepEqual(await newer, users);
  peer.emit({ id: first?.id, ok: [] });
  assert.deepEqual(await older, users);
});

test("the client sends a request up to the frame size that the server announces", async () => {
  const edit = { id: "m", spans: [{ type: "PLAINTEXT" as const, text: "🕊".repeat(20_000) }] };
  for (const [frameBytes, expected] of [
    [65_536, "too_large"],
    [524_288, "ok"],
  ] as const) {
    const { socket, peer } = await online({ ev: "ready", d: { session: "s1", limits: { frameBytes } } });
    const outcome = outcomeOf(socket.command("message.edit", edit));
    for (const { id } of peer.requests("message.edit")) peer.emit({ id, ok: {} });
    assert.equal(await outcome, expected);
  }
});

test("events that follow each other closely are handled together, but at once on a hidden page", async () => {
  const world = await online();
  world.peer.emit(event(1));
  world.clock.advance(0);
  world.peer.emit(event(2));
  world.peer.emit(event(3));
  world.clock.advance(99);
  assert.deepEqual(world.handled, ["m1"]);
  world.clock.advance(1);
  assert.deepEqual(world.handled, ["m1", "m2", "m3"]);
  world.hidden = true;
  world.peer.emit(event(4));
  assert.equal(world.handled.at(-1), "m4");
});

test("a handler that throws is reported, and stops neither other handlers nor other events", async () => {
  const world = await online();
  const broken = new Error("broken");
  let later = 0;
  world.handlers.on("deleteMessage", () => {
    throw broken;
  });
  world.handlers.on("deleteMessage", () => later++);
  world.peer.emit(event(1));
  world.peer.emit(event(2));
  world.clock.advance(0);
  assert.deepEqual([world.handled, later, world.thrown], [["m1", "m2"], 2, [broken, broken]]);
});

test("the client acknowledges every 100 events, and the rest within 10 seconds", async () => {
  const { peer, clock } = Object.assign(await online(), { hidden: true });
  const acknowledged = () => peer.requests("ack").map(({ n }) => n);
  for (let n = 1; n <= 101; n++) peer.emit(event(n));
  assert.deepEqual(acknowledged(), [100]);
  clock.advance(10_000);
  assert.deepEqual(acknowledged(), [100, 101]);
  clock.advance(10_000);
  assert.deepEqual(acknowledged(), [100, 101]);
});

test("the focus is sent when it changes, and again on each connection", async () => {
  const world = await online();
  const inFocus = { channels: ["a"], community: "c" };
  world.socket.focus(["a"], "c");
  world.socket.focus(["a"], "c");
  const sent = () => world.peer.requests("focus").map(({ d }) => d);
  assert.deepEqual(sent(), [{ channels: [] }, inFocus]);
  world.peer.end();
  world.awaitRetry();
  assert.deepEqual((await world.peer.open()).focus, ["a"]);
  world.peer.emit(resumed);
  assert.deepEqual(sent(), [inFocus]);
});

test("the first connection and requests count as work, but not while the connection is lost", async () => {
  const world = new World();
  world.socket.connect();
  assert.equal(world.pendingWork, 1);
  await world.peer.open();
  world.peer.emit(ready);
  assert.equal(world.pendingWork, 0);

  const list = world.socket.read("community.mine", {});
  assert.equal(world.pendingWork, 1);
  world.peer.end();
  world.awaitRetry();
  assert.equal(world.pendingWork, 0);

  await world.peer.open();
  world.peer.emit(resumed);
  assert.equal(world.pendingWork, 1);
  world.peer.emit({ id: world.peer.requests("community.mine")[0]?.id, ok: [] });
  await list;
  assert.equal(world.pendingWork, 0);
});
