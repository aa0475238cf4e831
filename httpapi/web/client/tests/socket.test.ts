import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { setAccessToken } from "../wire/access";
import { command, connect, connectionState, disconnect, on, onResync, read, retryNow } from "../wire/connection";
import type { Failure } from "../wire/failure";
import { FakeSocket } from "./server";

declare const setImmediate: (run: (value: unknown) => void) => void;

const ready = { ev: "ready", d: { session: "s1" } };

test("after a broken connection the client resumes its session and repeats reads, but no commands", async () => {
  setAccessToken("token");
  const handledIds: string[] = [];
  let resyncs = 0;
  on("deleteMessage", ({ messageId }) => handledIds.push(messageId));
  onResync(() => resyncs++);

  connect();
  const first = FakeSocket.last;
  assert.equal((await first.open()).token, "token");
  first.receive(ready);
  assert.equal(connectionState.value, "online");
  const list = read("community.mine", {});
  const change = command("community.delete", { id: "c" }).catch((reason: Failure) => reason.code);
  const event = (n: number) => ({ n, ev: "deleteMessage", ch: "channel:x", ep: 3, seq: n, d: { messageId: `m${n}` } });
  first.receive(event(1));
  first.receive(event(2));
  first.breakConnection();
  assert.equal(await change, "offline"); // the server may have executed it

  retryNow();
  const second = FakeSocket.last;
  const { resume } = (await second.open()) as { resume: { session: string; n: number; at: Record<string, number[]> } };
  assert.deepEqual([resume.session, resume.n, resume.at["channel:x"]?.slice(0, 2)], ["s1", 2, [3, 2]]);
  second.receive({ ev: "resumed", d: { session: "s1", replayed: 1 } });
  second.receive(event(3));
  const [again] = second.requests("community.mine");
  second.receive({ id: again?.id, ok: [] });
  assert.deepEqual(await list, []);
  assert.deepEqual(handledIds, ["m1", "m2", "m3"]);
  assert.equal(second.requests("community.delete").length, 0);
  assert.equal(resyncs, 1);
  disconnect();
});

test("the client repeats a read that a busy server has refused, but no command", async () => {
  setAccessToken("token");
  connect();
  const server = FakeSocket.last;
  await server.open();
  server.receive(ready);
  const err = { code: "unavailable", status: 503, message: "busy", retryAfterMs: 1 };
  const list = read("community.mine", {});
  const change = command("community.delete", { id: "c" }).catch((reason: Failure) => reason.status);
  const [first] = server.requests("community.mine");
  const [only] = server.requests("community.delete");
  server.receive({ id: only?.id, err });
  assert.equal(await change, 503);
  server.receive({ id: first?.id, err });
  while (server.requests("community.mine").length < 2) await new Promise(setImmediate);
  const again = server.requests("community.mine").at(-1);
  server.receive({ id: again?.id, ok: [] });
  assert.deepEqual(await list, []);
  disconnect();
});

test("an answer to an older request never replaces newer data", async () => {
  setAccessToken("token");
  connect();
  const server = FakeSocket.last;
  await server.open();
  server.receive(ready);
  const shown: string[] = [];
  const show = async () =>
    shown.push((await read("role.users", { communityId: "c", roleId: "r" })).map((u) => u.username).join());
  const older = show();
  const newer = show();
  const [first, second] = server.requests("role.users");
  server.receive({ id: second?.id, ok: [{ username: "ann" }] });
  await newer;
  server.receive({ id: first?.id, ok: [] });
  await older;
  assert.deepEqual(shown, ["ann", "ann"]);
  disconnect();
});

test("the client sends a request up to the frame size that the server announces", async () => {
  setAccessToken("token");
  const edit = { id: "m", spans: [{ type: "PLAINTEXT" as const, text: "🕊".repeat(20_000) }] };
  for (const [frameBytes, outcome] of [
    [65_536, "too_large"],
    [524_288, "sent"],
  ] as const) {
    connect();
    const server = FakeSocket.last;
    await server.open();
    server.receive({ ev: "ready", d: { session: "s1", limits: { frameBytes } } });
    const result = command("message.edit", edit).then(
      () => "sent",
      (reason: Failure) => reason.code,
    );
    for (const { id } of server.requests("message.edit")) server.receive({ id, ok: {} });
    assert.equal(await result, outcome);
    disconnect();
  }
});
