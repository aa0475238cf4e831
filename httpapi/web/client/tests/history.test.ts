import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { historyOf } from "../state/history";
import { connect, disconnect } from "../wire/connection";
import { FakeSocket } from "./server";

test("two loads that share an answer both get the oldest message first", async () => {
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  socket.receive({ ev: "ready", d: { session: "s" } });
  const history = historyOf({ kind: "channel", id: "quay" });
  const pages = Promise.all([history.end(), history.end()]);
  for (const { id } of socket.requests("message.list"))
    socket.receive({ id, ok: { messages: [{ id: "new" }, { id: "old" }] } });
  disconnect();
  for (const { messages } of await pages) assert.equal(messages[0]?.id, "old");
});
