import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { computed } from "@preact/signals";
import type { PublicUser, RoleSummary } from "../sdk/types";
import { viewedRole } from "../state/community-permission";
import { me } from "../state/me";
import { isShown, may, mayInCommunity } from "../state/permission";
import { go, pathOf } from "../state/route";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

declare const setImmediate: (run: (value: unknown) => void) => void;
const handled = () => new Promise(setImmediate);

/** The timers that the client has set and not cleared. They run only in `runTimers`. */
const timers = new Map<number, { run: () => void; delay: number }>();
let lastTimer = 0;

function runTimers() {
  const due = [...timers.values()];
  timers.clear();
  for (const { run } of due) run();
}

const quay = { id: "quay", communityId: "harbor" };
const dock = { id: "dock", communityId: "harbor" };
const writable = (channelId: string) => ({ channelId, view: true, actions: ["CREATE_MESSAGE"] });
const harbor = { actions: ["UPDATE_CHANNEL"], onlineCount: 10_000, channels: [writable("quay"), writable("dock")] };

setAccessToken("token");
connect();
const socket = FakeSocket.last;
await socket.open();
socket.receive({ ev: "ready", d: { session: "s" } });
me.value = { id: "bea", role: "USER" } as PublicUser;
go(pathOf.channel("harbor", "quay"));
computed(() => may("CREATE_MESSAGE", quay)).subscribe(() => undefined); // the page shows the harbor, but not the mill
mayInCommunity("KICK_USER", "mill");
await answer("permission.mine", harbor);

Object.assign(globalThis, {
  setTimeout(run: (...args: unknown[]) => void, delay: number, ...args: unknown[]) {
    timers.set(++lastTimer, { run: () => run(...args), delay });
    return lastTimer;
  },
  clearTimeout: (id: number) => timers.delete(id),
});
Math.random = () => 0.5;

/** Answers all requests for an operation, forgets them, and returns their payloads. */
async function answer(op: string, ok: object) {
  const requests = socket.requests(op);
  socket.sent = socket.sent.filter((frame) => frame.op !== op);
  for (const { id } of requests) socket.receive({ id, ok });
  await handled();
  return requests.map(({ d }) => d);
}

const asked = () => socket.sent.map(({ op }) => op).filter((op) => op.startsWith("permission."));

function receive(ev: string, d: object) {
  const before = lastTimer;
  socket.receive({ ev, d: { communityId: "harbor", ...d } });
  const handleEvents = timers.get(before + 1); // the socket queues events
  timers.delete(before + 1);
  handleEvents?.run();
}

test("after an override has changed, the client waits its turn and asks about that channel alone", async () => {
  for (let n = 0; n < 3; n++) receive("channelPermissionsUpdated", { channelId: "quay" });
  assert.deepEqual(asked(), []);
  assert.deepEqual(
    [...timers.values()].map(({ delay }) => Math.round(delay)),
    [2650],
  );
  runTimers();
  assert.deepEqual(await answer("permission.mineInChannel", { channelId: "quay", actions: [] }), [{ id: "quay" }]);
  assert.deepEqual([may("CREATE_MESSAGE", quay), may("CREATE_MESSAGE", dock), asked()], [false, true, []]);
});

test("many changes cost one request, and none for a community that isn't shown", async () => {
  for (const channelId of ["a", "b", "c", "d"]) receive("channelPermissionsUpdated", { channelId });
  for (let n = 0; n < 250; n++) receive("roleUpdated", { roleId: `role${n}` });
  receive("roleUpdated", { communityId: "mill", roleId: "miller" });
  receive("roleAssigned", { userId: "oskar" });
  assert.deepEqual(asked(), []);
  runTimers();
  assert.deepEqual(await answer("permission.mine", harbor), [{ communityId: "harbor" }]);
  assert.deepEqual([may("CREATE_MESSAGE", quay), asked()], [true, []]);
});

test("the user's own changes, and a channel that they open, don't wait", async () => {
  for (const event of ["roleAssigned", "userTimedOut", "timeoutRemoved", "memberApproved"]) {
    receive(event, { userId: "bea" });
    assert.equal((await answer("permission.mine", harbor)).length, 1, event);
  }
  receive("channelPermissionsUpdated", { channelId: "dock" });
  go(pathOf.channel("harbor", "dock"));
  assert.deepEqual(await answer("permission.mineInChannel", writable("dock")), [{ id: "dock" }]);
});

test("view as role replaces even an owner's permissions, until the user leaves the community", async () => {
  me.value = { id: "bea", role: "OWNER" } as PublicUser;
  viewedRole.value = { communityId: "harbor", role: { id: "guest" } as RoleSummary };
  await answer("permission.ofRole", { actions: [], channels: [{ channelId: "quay", actions: [] }] });
  const offered = () => [
    isShown(quay),
    isShown(dock),
    may("CREATE_MESSAGE", quay),
    mayInCommunity("BAN_USER", "harbor"),
  ];
  assert.deepEqual(offered(), [true, false, false, false]);
  go("/inbox");
  assert.deepEqual(offered(), [true, true, true, true]);
});
