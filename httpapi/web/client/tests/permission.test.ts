import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import type { PublicUser } from "../sdk/types";
import { me } from "../state/me";
import { may, mayGrant, mayInCommunity, mayOnServer, maySanction, permissionsKnown } from "../state/permission";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

declare const setImmediate: (run: (value: unknown) => void) => void;

const quay = { id: "quay", communityId: "harbor" };
const dock = { id: "dock", communityId: "harbor" };
const wheel = { id: "wheel", communityId: "mill" };

/** Each question with its answers for a moderator of the harbor and for an owner of the server. */
const questions: [name: string, ask: () => boolean, moderator: boolean, owner: boolean][] = [
  ["in a new channel", () => may("PIN_MESSAGE", quay), true, true],
  ["not granted", () => may("DELETE_CHANNEL", quay), false, true],
  ["allowed in a channel", () => may("CREATE_MESSAGE", dock), true, true],
  ["denied in a channel", () => may("PIN_MESSAGE", dock), false, false],
  ["in another community", () => may("UNPIN_MESSAGE", wheel), true, true],
  ["not in another community", () => may("PIN_MESSAGE", wheel), false, true],
  ["in the community", () => mayInCommunity("KICK_USER", "harbor"), true, true],
  ["on the server", () => mayOnServer("BAN_USER"), true, true],
  ["by a role of the server", () => mayInCommunity("BAN_USER", "harbor"), false, true],
  ["by a role of a community", () => mayOnServer("KICK_USER"), false, true],
  ["grant own permissions", () => mayGrant({ actions: ["PIN_MESSAGE", "KICK_USER"] }, "harbor"), true, true],
  ["grant others", () => mayGrant({ actions: ["PIN_MESSAGE", "BAN_USER"] }, "harbor"), false, true],
  ["kick a member", () => maySanction("KICK_USER", { id: "oskar" }, "harbor"), true, true],
  ["kick oneself", () => maySanction("KICK_USER", { id: "bea" }, "harbor"), false, false],
  ["kick an owner", () => maySanction("KICK_USER", { id: "noor", role: "OWNER" }, "harbor"), false, false],
];

test("what a moderator and an owner may do", async () => {
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  socket.receive({ ev: "ready", d: { session: "s" } });
  me.value = { id: "bea", role: "USER" } as PublicUser;
  for (const [name, ask] of questions) assert.equal(ask(), false, `while loading: ${name}`);
  assert.equal(permissionsKnown("harbor"), false);

  const [harbor, mill] = socket.requests("permission.mine");
  const channels = [{ channelId: "dock", actions: ["CREATE_MESSAGE"] }];
  socket.receive({ id: harbor?.id, ok: { actions: ["PIN_MESSAGE", "KICK_USER"], channels } });
  socket.receive({ id: mill?.id, ok: { actions: ["UNPIN_MESSAGE"], channels: [] } });
  const screen = { instanceRoles: { roles: [{ actions: ["BAN_USER"] }] } };
  socket.receive({ id: socket.requests("start.get")[0]?.id, ok: { user: me.value, communities: [], screen } });
  await new Promise(setImmediate);
  assert.deepEqual([permissionsKnown("harbor"), permissionsKnown("mill")], [true, true]);
  for (const [name, ask, moderator] of questions) assert.equal(ask(), moderator, `moderator: ${name}`);

  me.value = { id: "bea", role: "OWNER" } as PublicUser;
  for (const [name, ask, , owner] of questions) assert.equal(ask(), owner, `owner: ${name}`);
});
