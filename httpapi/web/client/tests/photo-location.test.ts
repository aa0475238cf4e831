import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import { sendMessage } from "../state/outbox";
import { acceptLocation, addFiles, removeFile, uploads } from "../state/upload";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeRequest, until } from "./fake-request";
import { FakeSocket } from "./server";

test("a photo that may have a GPS position waits for its sender", async () => {
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  socket.receive({ ev: "ready", d: { session: "s", user: { id: "ann" } } });
  socket.receive({ id: socket.requests("start.get")[0]?.id, ok: { user: { id: "ann" }, communities: [] } });

  async function sendPhoto(file: string) {
    const earlier = socket.requests("storage.mine").length;
    addFiles("quay", [new File(["photo"], "a.nef")]);
    sendMessage({ kind: "channel", id: "quay" }, []);
    const quota = await until(() => socket.requests("storage.mine")[earlier]);
    socket.receive({ id: quota.id, ok: { quotaBytes: 99, usedBytes: 0 } });
    (await until(() => FakeRequest.sent.shift())).answer(200, { file: { id: file, mayHaveLocation: true } });
    return (await until(() => uploads.value.find(({ reason }) => reason?.code === "location"))).id;
  }

  removeFile(await sendPhoto("unwanted"));
  assert.deepEqual((await until(() => socket.requests("file.delete")[0])).d, { id: "unwanted" });
  const empty = await until(() => socket.requests("message.send")[0]);
  assert.deepEqual(empty.d.attachments, []);
  socket.receive({ id: empty.id, ok: { id: "m1" } });

  const held = await sendPhoto("wanted");
  assert.equal(socket.requests("message.send").length, 1);
  acceptLocation(held);
  assert.deepEqual((await until(() => socket.requests("message.send")[1])).d.attachments, ["wanted"]);
});
