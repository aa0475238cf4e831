import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { conditions, Device } from "./model/device";
import { day, hour, minute, second } from "./model/server";
import { Tab } from "./model/tab";

// A user writes in two tabs while the network, the clock and the browser misbehave.

declare const process: { env: Record<string, string | undefined> };
const seed = Number(process.env.ROOKERY_TEST_SEED ?? 1);
const numRuns = process.env.ROOKERY_TEST_SOAK ? 2000 : 150;

const channels = ["quay", "dock"];
const anyStep = fc.record(
  {
    action: fc.constantFrom(
      ...(["send", "send", "send", "network", "network", "network", "reload", "reload"] as const),
      ...(["close", "freeze", "sleep", "setClock", "edit", "discard", "deleteElsewhere"] as const),
    ),
    tab: fc.nat(1),
    channel: fc.constantFrom(...channels),
    condition: fc.constantFrom(...conditions, "up", "deaf"),
    duration: fc.constantFrom(minute, 11 * minute, 2 * hour, 8 * day, 29 * day, 31 * day),
    pause: fc.constantFrom(0, 20, 50, 300, 2 * second, 15 * second, 70 * second),
  },
  { noNullPrototype: true },
);
type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never;

class User {
  readonly device = new Device();
  readonly tabs: (Tab | undefined)[] = [];
  /** What the server must have in the end, in this order. */
  wanted: { channel: string; text: string; at: number }[] = [];
  #count = 0;

  async use(index: number) {
    const open = this.tabs[index];
    open?.thaw();
    const tab = open && !open.hasNavigated ? open : await new Tab(this.device).open();
    this.tabs[index] = tab;
    return tab.client;
  }

  close(index: number) {
    this.tabs[index]?.close();
    this.tabs[index] = undefined;
  }

  async send(tab: number, channel: string, text = `text ${++this.#count}`) {
    (await this.use(tab)).sendMessage({ kind: "channel", id: channel }, [{ type: "PLAINTEXT", text }]);
    this.wanted.push({ channel, text, at: this.device.realTime() });
  }

  async takeBack(tab: number, action: "edit" | "discard") {
    const client = await this.use(tab);
    const message = client.outbox.value.find(({ state }) => state === "waiting");
    if (!message || !this.device.storage.has(`draft:outbox:${message.nonce}`)) return;
    const text = client.plainText(message.spans);
    if (!this.#forget(text)) return;
    if (action === "discard") return client.deleteOutgoing(message.nonce);
    client.editAgain(message.nonce);
    assert.equal(client.plainText(client.draftOf(message.where)), text);
    client.keepDraft(message.where, []);
    await this.send(tab, message.where.id, `${text}, edited`);
  }

  #forget(text: string) {
    const before = this.wanted.length;
    this.wanted = this.wanted.filter((message) => message.text !== text);
    return this.wanted.length < before;
  }

  async perform({ action, tab, channel, condition, duration }: Step) {
    const { device } = this;
    if (action === "send") await this.send(tab, channel);
    if (action === "edit" || action === "discard") await this.takeBack(tab, action);
    if (action === "network") device.setCondition(condition);
    if (action === "close" || action === "reload") this.close(tab);
    if (action === "reload") await this.use(tab);
    if (action === "freeze") this.tabs[tab]?.freeze();
    if (action === "sleep") device.sleep(duration);
    if (action === "setClock") device.skew += tab ? duration : -duration;
    const last = device.server.messages.at(-1);
    if (action === "deleteElsewhere" && last && this.#forget(last.text)) last.isDeleted = true;
  }

  /** The network returns, and the user looks at one tab. */
  async recover(tab = 0) {
    this.device.setCondition("up");
    await this.use(tab);
    await this.device.pass(2 * minute);
    const client = await this.use(tab);
    await this.device.pass(second); // the page loads again if its login has ended
    return client;
  }
}

const afterRandomSteps = (check: (user: User) => Promise<void>, runs: number) =>
  fc.assert(
    fc.asyncProperty(fc.array(anyStep, { maxLength: 40, size: "max" }), async (steps) => {
      const user = new User();
      await user.use(0);
      await user.device.pass(second);
      for (const step of steps) {
        await user.perform(step);
        await user.device.pass(step.pause);
      }
      await check(user);
    }),
    { seed, numRuns: Math.ceil(runs) },
  );

test("the login survives, and each message arrives once and in order, without marking later ones as read", () =>
  afterRandomSteps(async (user) => {
    const { device } = user;
    const { server } = device;
    const client = await user.recover();
    if (server.end === "expired") {
      // The token was older than 30 days. What the user wrote must wait for the next login.
      assert.equal(client.phase.value, "out");
      const tokens = server.logIn();
      device.cookie = tokens.cookie;
      await client.enter(tokens);
      await user.recover();
    }
    assert.deepEqual([server.end, client.phase.value, client.connectionState.value], [undefined, "in", "online"]);

    await user.send(0, "quay");
    await device.pass(second);
    assert.ok(server.messages.at(-1)?.marksRead, "an ordinary send isn't delayed, which would cost a query");
    assert.equal(client.outbox.value.length, 0);
    const stored = server.messages.filter(({ isDeleted }) => !isDeleted);
    for (const channel of channels)
      assert.deepEqual(
        stored.filter(({ channelId }) => channelId === channel).map(({ text }) => text),
        user.wanted.filter((message) => message.channel === channel).map(({ text }) => text),
      );
    for (const { text, at } of user.wanted)
      assert.ok(
        !stored.some((m) => m.text === text && m.marksRead && m.at - at > 70 * second),
        `${text} came late, and marked all as read`,
      );
  }, numRuns));

test("a logout ends the session, whatever the network does", () =>
  afterRandomSteps(async (user) => {
    void (await user.use(0)).logout();
    await user.device.pass(5 * second);
    assert.ok(![...user.device.storage.values()].join().includes("text "), "unsent messages are deleted");
    await user.use(1);
    await user.device.pass(20 * second);
    assert.equal((await user.recover(1)).phase.value, "out");
    assert.ok(user.device.server.end);
  }, numRuns / 3));
