import assert from "node:assert/strict";
import { test } from "node:test";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { storage } from "./browser";
import { FakeSocket } from "./server";

test("a message that one user has left unsent is not sent by the next user of the browser", async () => {
  const spans = [{ type: "PLAINTEXT", text: "from Ann" }];
  storage.set("keeper", "ann");
  storage.set(
    "outbox",
    JSON.stringify([{ nonce: "n", where: { kind: "channel", id: "quay" }, spans, state: "waiting" }]),
  );
  const { outbox } = await import("../state/outbox");
  assert.equal(outbox.value[0]?.mayBeStored, true, "the format of earlier releases is read");
  const reloaded = new Promise((reload) => Object.assign(location, { reload }));

  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  socket.receive({ ev: "ready", d: { session: "s", user: { id: "cat" } } });
  socket.receive({ id: socket.requests("start.get")[0]?.id, ok: { user: { id: "cat" }, communities: [] } });
  await reloaded;

  assert.equal(storage.has("draft:outbox:n"), false);
  assert.deepEqual(socket.requests("message.send"), []);
  assert.equal(storage.get("keeper"), "cat");
});
