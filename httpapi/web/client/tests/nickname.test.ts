import assert from "node:assert/strict";
import { test } from "node:test";
import { computed } from "@preact/signals";
import "./browser";
import { nameIn } from "../state/nickname";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

const user = (id: string) => ({ id, username: id, displayName: null });

/** Waits until the page shows these names. */
const shows = (names: () => string[], wanted: string) =>
  new Promise<void>((resolve) => computed(() => names().join()).subscribe((shown) => shown === wanted && resolve()));

test("nicknames load together, and events keep them up to date", async () => {
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  const requests: string[] = [];
  socket.send = (frame) => {
    const { id, op, d } = JSON.parse(frame);
    if (op !== "nickname.list") return;
    requests.push(`${d.communityId}:${d.userIds}`);
    const complete = d.communityId === "small";
    const nicknames = complete || d.userIds ? [{ userId: "ann", nickname: `${d.communityId} Ann` }] : [];
    queueMicrotask(() => socket.receive({ id, ok: { nicknames, complete } }));
  };
  socket.receive({ ev: "ready", d: { session: "s" } });
  const names = () => ["small", "large", null].flatMap((place) => ["ann", "ben"].map((id) => nameIn(place, user(id))));
  await shows(names, "small Ann,ben,large Ann,ben,ann,ben");

  for (const communityId of ["small", "large"]) {
    socket.receive({ ev: "nicknameChanged", d: { communityId, userId: "ann", nickname: null } });
    socket.receive({ ev: "nicknameChanged", d: { communityId, userId: "ben", nickname: "Benno" } });
  }
  await shows(names, "ann,Benno,ann,Benno,ann,ben");
  assert.deepEqual(requests, ["small:", "large:", "large:ann,ben"]);
});
