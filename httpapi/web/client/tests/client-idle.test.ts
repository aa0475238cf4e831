import assert from "node:assert/strict";
import { test } from "node:test";
import { Client } from "../sdk/client";
import { FakeSocket } from "./server";

test("a client repeats that its user is idle, and an unacknowledged report that they are back", async () => {
  Object.assign(globalThis, { fetch: async () => Response.json({ id: "ann" }) });
  const client = new Client({ url: "http://rookery.test" });
  const nextSession = async (cause: () => unknown) => {
    await new Promise((resolve) => {
      client.onState((state) => state === "connecting" && resolve(state));
      cause();
    });
    await FakeSocket.last.open();
    FakeSocket.last.receive({ ev: "ready", d: { session: "s" } });
    return FakeSocket.last.requests("presence.online").map(({ d }) => d);
  };
  assert.deepEqual(await nextSession(() => client.logIn({ botToken: "token" }).catch(() => undefined)), []);
  for (const idle of [true, false]) {
    const report = client.call("presence.online", { idle }).catch(() => undefined); // the connection breaks first
    await new Promise((resolve) => setTimeout(resolve));
    assert.deepEqual(await nextSession(() => FakeSocket.last.breakConnection()), [{ idle }]);
    // Otherwise the call would wait two minutes for an answer.
    await new Promise((resolve) => setTimeout(resolve));
    for (const { id } of FakeSocket.last.requests("presence.online"))
      FakeSocket.last.receive({ id, err: { code: "forbidden", status: 403, message: "Refused" } });
    await report;
  }
  const reconnect = () => nextSession(() => FakeSocket.last.breakConnection());
  const acknowledge = () => {
    FakeSocket.last.receive({ id: FakeSocket.last.requests("presence.online").at(-1)?.id, ok: null });
    return new Promise((resolve) => setTimeout(resolve));
  };
  assert.deepEqual(await reconnect(), [{ idle: false }]);
  await acknowledge();
  assert.deepEqual(await reconnect(), []);
  for (const idle of [true, false]) {
    const report = client.call("presence.online", { idle });
    await new Promise((resolve) => setTimeout(resolve));
    await Promise.all([acknowledge(), report]);
    assert.deepEqual(await reconnect(), idle ? [{ idle }] : []);
  }
  client.close();
});
