import assert from "node:assert/strict";
import { test } from "node:test";
import { Client } from "../sdk/client";
import { FakeSocket } from "./server";

test("a client repeats to a new session that its user is idle", async () => {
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
    assert.deepEqual(await nextSession(() => FakeSocket.last.breakConnection()), idle ? [{ idle }] : []);
    await report;
  }
  client.close();
});
