import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { computed } from "@preact/signals";
import { channelOf, channelsIn } from "../state/channel";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

const handled = () => new Promise((resolve) => setTimeout(resolve, 0));

test("a reader gets a channel that it asked for before anyone asked for the channels of its community", async () => {
  const names = computed(() => ["quay", "wheel"].map((id) => channelOf(id)?.name));
  assert.deepEqual(names.value, [undefined, undefined]);

  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  socket.receive({ ev: "ready", d: { session: "s" } });
  const communities = [
    { id: "harbor", channels: [{ id: "quay", name: "Quay" }] },
    { id: "mill", channels: null },
  ];
  socket.receive({ id: socket.requests("start.get")[0]?.id, ok: { user: { id: "bea" }, communities } });
  await handled();
  assert.deepEqual(names.value, ["Quay", undefined]);

  channelsIn("mill").value;
  socket.receive({ id: socket.requests("channel.list")[0]?.id, ok: [{ id: "wheel", name: "Wheel" }] });
  await handled();
  assert.deepEqual(names.value, ["Quay", "Wheel"]);
});
