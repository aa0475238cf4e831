import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { permissionsIn } from "../state/community-permission";
import { go } from "../state/route";
import { deleteStoredData } from "../state/stored-data";
import { setAccessToken } from "../wire/access";
import { connect, disconnect } from "../wire/connection";
import { FakeSocket } from "./server";

declare const setImmediate: (run: (value: unknown) => void) => void;

setAccessToken("token");

/** Opens a socket, and returns the community in its URL. */
function attempt() {
  disconnect();
  connect();
  return new URL(FakeSocket.last.url).searchParams.get("community");
}

async function connectAt(path: string) {
  go(path);
  const community = attempt();
  await FakeSocket.last.open();
  FakeSocket.last.receive({ ev: "ready", d: { session: "s" } });
  return community;
}

async function visit(communityId: string, memberCount: number) {
  await connectAt(`/c/${communityId}`);
  const socket = FakeSocket.last;
  const loaded = permissionsIn(communityId).reload();
  await new Promise(setImmediate);
  socket.receive({ id: socket.requests("permission.mine").at(-1)?.id, ok: { communityId, memberCount, channels: [] } });
  await loaded;
  assert.equal(FakeSocket.last, socket);
}

test("a socket names its community only while that is known to be small", async () => {
  assert.equal(await connectAt("/c/harbor"), null);
  await visit("harbor", 500);
  assert.equal(await connectAt("/c/harbor"), "harbor");
  await visit("harbor", 501);
  assert.equal(await connectAt("/c/harbor"), null);
});

test("a socket names the community that the page is about to show", async () => {
  await visit("cove", 5);
  for (const path of ["/", "/inbox", "/c/cove/settings"]) assert.equal(await connectAt(path), "cove", path);
  for (const path of ["/dm/pair", "/join/code", "/c/unknown"]) assert.equal(await connectAt(path), null, path);
});

test("a failing node can't keep a community offline", async () => {
  await visit("cove", 5);
  assert.deepEqual([attempt(), attempt(), attempt(), attempt()], ["cove", "cove", null, "cove"]);
});

test("a community's size is forgotten at logout", async () => {
  await visit("cove", 5);
  await deleteStoredData();
  assert.equal(await connectAt("/c/cove"), null);
});
