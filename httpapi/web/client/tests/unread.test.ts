import assert from "node:assert/strict";
import { mock, test } from "node:test";
import "./browser";
import { followVisibility, openTimeline, timelineOf } from "../state/timeline";
import { peekUnread } from "../state/unread";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

declare const setImmediate: (run: (value: unknown) => void) => void;

mock.timers.enable({ apis: ["setTimeout"] });
setAccessToken("token");
connect();
const socket = FakeSocket.last;

/** Sends an event, and then a reply to no request, which makes the client handle the event immediately. */
function emit(ev: string, d: object, ch?: string) {
  socket.receive({ ev, d, ch });
  socket.receive({ id: -1, ok: null });
}
const announce = (id: string, unread = 1) => emit("unread", { lastSeq: 9, unread, mentions: 0 }, `channel:${id}`);
const handled = () => new Promise(setImmediate);

/** Answers the client's last request for an operation. */
async function answer(op: string, ok: unknown) {
  await handled();
  const request = socket.requests(op).at(-1);
  assert.ok(request, `no request for ${op}`);
  socket.receive({ id: request.id, ok });
  await handled();
}

/** Starts a new session, in which a channel has nothing unread. `meanwhile` runs before the client knows that. */
async function start(id: string, meanwhile?: () => void) {
  socket.sent = [];
  socket.receive({ ev: "ready", d: { session: "s" } });
  meanwhile?.();
  const channels = [{ id, unread: 0, mentions: 0, lastReadMessageId: "m1" }];
  await answer("start.get", { user: { id: "bea" }, communities: [{ id: "harbor", channels }], directMessages: [] });
}

const count = (channelId: string, unreadCount: number) => ({
  channelId,
  unreadCount,
  mentionCount: 0,
  lastReadMessageId: "m1",
});
/** A page of messages as the server sends it, newest first. */
const page = (channelId: string, ...ids: string[]) => ({ messages: ids.map((id) => ({ id, channelId })) });

test("the client asks for a passive session", async () => {
  assert.equal((await socket.open()).passive, true);
});

test("counts that are older than the only unread event don't make a channel read", async () => {
  await start("quay", () => announce("quay"));
  assert.equal(peekUnread("quay").messages, 1);

  emit("readReceiptUpdated", { channelId: "quay", lastReadMessageId: "m2" });
  announce("quay");
  await answer("receipt.count", count("quay", 0));
  assert.equal(peekUnread("quay").messages, 1);

  emit("readReceiptUpdated", { channelId: "quay", lastReadMessageId: "m1" }); // the counts have named this message
  await answer("receipt.count", count("quay", 0));
  assert.equal(peekUnread("quay").messages, 0);

  announce("quay");
  await start("quay"); // it was read while the client was away
  assert.equal(peekUnread("quay").messages, 0);
});

test("mentions count once, also on a server that ignores the option and sends counts", async () => {
  await start("mill");
  announce("mill", 0); // the user's own message
  assert.equal(peekUnread("mill").messages, 0);
  for (const type of ["USER_MENTION", "CHANNEL_MESSAGE", "SPECIAL_MENTION"])
    emit("newNotification", { type, channelId: "mill" });
  emit("unread", { lastSeq: 9, unread: 3, mentions: 1 }, "channel:mill");
  assert.deepEqual(peekUnread("mill"), { messages: 1, mentions: 2, lastRead: "m1" });
});

test("a channel gets its exact count when it opens, and when a hidden page returns to it", async () => {
  await start("dock");
  announce("dock");
  const timeline = timelineOf({ kind: "channel", id: "dock" }, "harbor");
  void openTimeline(timeline);
  await answer("receipt.count", count("dock", 2));
  await answer("message.list", page("dock", "m3", "m2", "m1"));
  assert.deepEqual([peekUnread("dock").messages, timeline.firstUnread.value], [2, "m2"]);

  const inFocus = () => socket.requests("focus").at(-1)?.d.channels;
  function setHidden(hidden: boolean, ms = 0) {
    Object.assign(document, { hidden });
    followVisibility();
    mock.timers.tick(ms);
  }
  setHidden(true, 29_999);
  setHidden(false, 60_000);
  assert.deepEqual([inFocus(), socket.requests("message.list").length], [["dock"], 1]);

  setHidden(true, 30_000);
  assert.deepEqual(inFocus(), []);
  emit("readReceiptUpdated", { channelId: "dock", lastReadMessageId: "m3" });
  await answer("receipt.count", { ...count("dock", 0), lastReadMessageId: "m3" });
  announce("dock");
  setHidden(false);
  assert.deepEqual(inFocus(), ["dock"]);
  await answer("receipt.count", count("dock", 3));
  await answer("message.list", page("dock", "m6", "m5", "m4", "m3"));
  assert.deepEqual([peekUnread("dock").messages, timeline.firstUnread.value], [3, "m4"]);
});
