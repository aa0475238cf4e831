import assert from "node:assert/strict";
import { mock, test } from "node:test";
import "./browser";
import { followInbox, notifications } from "../notice/list";
import { memberRoleIds } from "../state/member-role";
import { muteOf } from "../state/mute";
import { nameIn } from "../state/nickname";
import { addReaction, isMine } from "../state/reaction";
import { unreadInInbox } from "../state/saved";
import { followVisibility, openTimeline, prefetchTimeline, timelineOf } from "../state/timeline";
import { endInView, isAttentive, isMarkedUnread, markRead, markUnreadFrom, peekUnread } from "../state/unread";
import { userOf } from "../state/user";
import { setAccessToken } from "../wire/access";
import { connect, focus } from "../wire/connection";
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
const announce = (id: string) => emit("unread", { lastSeq: 9, unread: 1, mentions: 0 }, `channel:${id}`);
const handled = () => new Promise(setImmediate);

/** Lets the delay before the client's next counts pass. */
async function waitForCounts() {
  mock.timers.tick(1000);
  await handled();
}

/** Answers the client's last request for an operation. */
async function answer(op: string, ok: unknown) {
  await handled();
  const request = socket.requests(op).at(-1);
  assert.ok(request, `no request for ${op}`);
  socket.receive({ id: request.id, ok });
  await handled();
}

/** Starts a new session, in which a channel has nothing unread. `meanwhile` runs before the client knows that. */
async function start(id: string, meanwhile?: () => void, unread = 0) {
  socket.sent = [];
  socket.receive({ ev: "ready", d: { session: "s" } });
  meanwhile?.();
  const channels = [{ id, unread, mentions: 0, lastReadMessageId: "m1" }];
  await answer("start.get", {
    user: { id: "bea" },
    communities: [{ id: "harbor", channels }],
    directMessages: [],
    notifications: { unreadItems: [] },
  });
  await answer("block.list", [{ id: "troll" }]);
  await answer("instance.public", {});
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
  await waitForCounts();
  announce("quay");
  await answer("receipt.count", count("quay", 0));
  assert.equal(peekUnread("quay").messages, 1);

  emit("readReceiptUpdated", { channelId: "quay", lastReadMessageId: "m1" }); // the counts have named this message
  await waitForCounts();
  await answer("receipt.count", count("quay", 0));
  assert.equal(peekUnread("quay").messages, 0);

  announce("quay");
  await start("quay"); // it was read while the client was away
  assert.equal(peekUnread("quay").messages, 0);
});

test("counts that are older than a mark as unread don't undo it", async () => {
  await start("ferry");
  emit("blockUpdated", { userId: "oskar", blocked: true });
  emit("unreadUpdated", count("ferry", 2));
  await answer("receipt.counts", [count("ferry", 0)]);
  await waitForCounts();
  await answer("receipt.count", count("ferry", 2));
  assert.equal(peekUnread("ferry").messages, 2);
});

test("counts that are older than a mark as read don't undo it", async () => {
  await start("jetty", undefined, 2);
  emit("blockUpdated", { userId: "oskar", blocked: true });
  markRead({ kind: "channel", id: "jetty" }, "m3");
  await waitForCounts();
  emit("readReceiptUpdated", { channelId: "jetty", lastReadMessageId: "m3" });
  await answer("receipt.mark", {});
  await answer("receipt.counts", [count("jetty", 2)]);
  await waitForCounts();
  await answer("receipt.count", count("jetty", 0));
  assert.equal(peekUnread("jetty").messages, 0);
});

/** Reads a channel in focus up to m3. The mark has no reply yet. */
async function markInFocus(id: string, meanwhile?: () => void) {
  await start(id, undefined, 2);
  focus([id]);
  meanwhile?.();
  markRead({ kind: "channel", id }, "m3");
  await waitForCounts();
}
const receipt = (channelId: string) => ({ channelId, lastReadMessageId: "m3" });

/** Answers the count that the client must ask for, and checks that it shows the result. */
async function expectRecount(id: string, messages: number) {
  socket.sent = [];
  await waitForCounts();
  await answer("receipt.count", count(id, messages));
  assert.equal(peekUnread(id).messages, messages);
}

test("only the mark of a channel that is in focus when it is sent declines the echo", async () => {
  await start("slip");
  focus(["slip", "ramp"]);
  for (const id of ["slip", "ramp"]) markRead({ kind: "channel", id }, "m3");
  markRead({ kind: "group", id: "pair" }, "m3");
  focus(["slip"]);
  await waitForCounts();
  const marks = socket.requests("receipt.mark");
  for (const { id, d } of marks) socket.receive({ id, ok: d });
  const echoes = marks.map(({ d }) => d.echo);
  assert.deepEqual(echoes, [false, undefined, undefined]);
});

for (const echo of ["missing", "early", "late"]) {
  test(`a mark whose echo is ${echo} causes no count`, async () => {
    await markInFocus("buoy");
    if (echo === "early") emit("readReceiptUpdated", receipt("buoy"));
    await answer("receipt.mark", receipt("buoy"));
    if (echo === "late") emit("readReceiptUpdated", receipt("buoy"));
    await waitForCounts();
    assert.deepEqual([peekUnread("buoy").messages, socket.requests("receipt.count")], [0, []]);
  });

  test(`a mark as unread outlasts a mark whose echo is ${echo}, until another device reads`, async () => {
    const id = `reef-${echo}`;
    await markInFocus(id);
    void markUnreadFrom({ kind: "channel", id }, "m2");
    if (echo === "early") emit("readReceiptUpdated", receipt(id));
    await handled();
    assert.deepEqual(socket.requests("receipt.markUnread"), []);
    await answer("receipt.mark", receipt(id));
    emit("unreadUpdated", count(id, 2));
    await answer("receipt.markUnread", count(id, 2));
    if (echo === "late") {
      emit("readReceiptUpdated", receipt(id));
      await expectRecount(id, 2);
    }
    assert.deepEqual([isMarkedUnread(id), peekUnread(id).messages], [true, 2]);
    emit("readReceiptUpdated", receipt(id));
    await expectRecount(id, 0);
  });
}

test("a slow mark without an echo ends another device's mark as unread", async () => {
  await markInFocus("weir");
  emit("unreadUpdated", count("weir", 2));
  await answer("receipt.mark", receipt("weir"));
  await expectRecount("weir", 0);
});

test("a channel that turns unread out of focus during a slow mark stays unread, and is announced again", async () => {
  await markInFocus("lock");
  focus([]);
  announce("lock");
  await answer("receipt.mark", receipt("lock"));
  assert.deepEqual([peekUnread("lock").messages, socket.requests("focus").at(-1)?.d.repeat], [1, true]);
  await expectRecount("lock", 1);
});

test("counts that overtake a mark without an echo don't undo it", async () => {
  await markInFocus("ford", () => emit("blockUpdated", { userId: "oskar", blocked: true }));
  await answer("receipt.mark", receipt("ford"));
  await answer("receipt.counts", [count("ford", 2)]);
  await expectRecount("ford", 0);

  await markInFocus("ford");
  emit("readReceiptUpdated", { channelId: "ford", lastReadMessageId: "m2" });
  await waitForCounts();
  await answer("receipt.mark", receipt("ford"));
  await answer("receipt.count", count("ford", 1));
  await expectRecount("ford", 0);
});

test("mentions count once", async () => {
  await start("mill");
  for (const type of ["USER_MENTION", "CHANNEL_MESSAGE", "SPECIAL_MENTION", "USER_MENTION"])
    emit("newNotification", { notificationId: type, type, channelId: "mill" });
  announce("mill");
  assert.deepEqual(peekUnread("mill"), { messages: 1, mentions: 2, lastRead: "m1" });
});

// The channel was announced with the seq 9.
for (const [name, loaded, lastSeq, messages, requests] of [
  ["a later message", 0, 9, 1, 0],
  ["the only new message", 0, 8, 0, 0],
  ["the only new message, after older unread ones", 2, 8, 2, 1],
  ["a message before which the server knows none", 0, -1, 1, 1],
] as const)
  test(`the client asks only in doubt after the deletion of ${name}`, async () => {
    await start("pier", undefined, loaded);
    announce("pier");
    emit("lastMessageDeleted", { lastSeq }, "channel:pier");
    await waitForCounts();
    assert.deepEqual([peekUnread("pier").messages, socket.requests("receipt.count").length], [messages, requests]);
    if (requests) await answer("receipt.count", count("pier", 0));
  });

test("messages and notifications cause no requests", async () => {
  await start("yard");
  socket.sent = [];
  for (const id of ["m2", "m3", "m4"]) {
    emit("newMessage", { message: { id, channelId: "yard", authorId: "oskar" } });
    emit("newNotification", { notificationId: id, type: "USER_MENTION", channelId: "yard" });
    await waitForCounts();
  }
  emit("notificationRead", { notificationId: "m2" });
  await waitForCounts();
  assert.deepEqual([peekUnread("yard"), socket.sent], [{ messages: 3, mentions: 2, lastRead: "m1" }, []]);
});

test("a blocked user's message leaves a channel read, and doesn't hide the next one", async () => {
  await start("inn");
  emit("unread", { lastSeq: 9, unread: 1, mentions: 0, authorId: "troll" }, "channel:inn");
  await waitForCounts();
  await waitForCounts();
  assert.deepEqual([peekUnread("inn").messages, socket.requests("focus").at(-1)?.d.repeat], [0, true]);
  await answer("receipt.count", count("inn", 1));
  assert.equal(peekUnread("inn").messages, 1);
});

test("an open inbox drops the mentions of a lost channel, and of a deleted message", async () => {
  await start("cabin");
  const notice = (id: string, channelId: string) => ({ id, channelId, author: { id: "oskar" }, read: id === "n1" });
  const shown = () => notifications.value?.map(({ id }) => id);
  const stop = followInbox();
  await answer("notification.list", { notifications: [notice("n1", "cabin"), notice("n2", "a"), notice("n3", "b")] });
  emit("channelDeleted", { communityId: "harbor", channelId: "cabin" });
  assert.deepEqual(shown(), ["n2", "n3"]);
  emit("notificationRead", { notificationId: "n2" });
  await waitForCounts();
  await answer("notification.list", { notifications: [notice("n3", "b")] });
  assert.deepEqual(shown(), ["n3"]);
  stop();
});

test("the inbox keeps a notification that arrives while it loads", async () => {
  const stop = followInbox();
  const notice = { type: "USER_MENTION", channelId: "shed", author: { id: "oskar" } };
  for (const id of ["listed", "late", "withdrawn"]) emit("newNotification", { ...notice, notificationId: id });
  emit("notificationRead", { notificationId: "withdrawn" });
  await answer("notification.list", { notifications: [{ ...notice, id: "listed" }] });
  const shown = notifications.value?.map(({ id }) => id);
  assert.deepEqual(shown, ["late", "listed"]);
  stop();
});

test("a mute ends at its time", async () => {
  await start("hut");
  const until = (ms: number) => new Date(Date.now() + ms).toISOString();
  emit("muteUpdated", { communityId: "harbor", muted: true, until: until(-1) });
  emit("muteUpdated", { communityId: "cove", muted: true, until: until(3_600_000) });
  emit("muteUpdated", { communityId: "bay", muted: true, until: null });
  mock.timers.tick(1);
  assert.deepEqual(
    ["harbor", "cove", "bay"].filter((id) => muteOf(id)),
    ["cove", "bay"],
  );
});

test("a channel gets its exact count when it opens, and when a hidden page returns to it", async () => {
  const dock = "01a2d53a-f585-74a6-a5fd-70029f4b2a96";
  await start(dock);
  announce(dock);
  const timeline = timelineOf({ kind: "channel", id: dock }, "harbor");
  void openTimeline(timeline);
  await answer("message.list", { ...page(dock, "m3", "m2", "m1"), details: { unread: count(dock, 2) } });
  await answer("role.summaries", []);
  assert.deepEqual(socket.requests("receipt.count"), []);
  assert.deepEqual([peekUnread(dock).messages, timeline.firstUnread.value], [2, "m2"]);

  const inFocus = () => socket.requests("focus").at(-1)?.d.channels;
  function setHidden(hidden: boolean, ms = 0) {
    Object.assign(document, { hidden });
    followVisibility();
    mock.timers.tick(ms);
  }
  setHidden(true, 29_999);
  setHidden(false, 60_000);
  assert.deepEqual([inFocus(), socket.requests("message.list").length], [[dock], 1]);

  setHidden(true, 30_000);
  assert.deepEqual(inFocus(), []);
  emit("readReceiptUpdated", { channelId: dock, lastReadMessageId: "m3" });
  await waitForCounts();
  await answer("receipt.count", { ...count(dock, 0), lastReadMessageId: "m3" });
  announce(dock);
  setHidden(false);
  assert.deepEqual(inFocus(), [dock]);
  await answer("receipt.count", count(dock, 3));
  await answer("message.list", page(dock, "m6", "m5", "m4", "m3"));
  assert.deepEqual([peekUnread(dock).messages, timeline.has("m6")], [3, true]);
});

test("a channel that was unread at the start gets its exact count when it opens, and after a resync", async () => {
  await start("mole", undefined, 1);
  void openTimeline(timelineOf({ kind: "channel", id: "mole" }, "harbor"));
  await answer("message.list", page("mole", "m2", "m1")); // from a server that can't count at once
  await answer("receipt.count", count("mole", 7));
  await start("mole", undefined, 1);
  await waitForCounts();
  await answer("receipt.count", count("mole", 8));
  assert.equal(peekUnread("mole").messages, 8);
});

test("a user who follows a channel marks it about every ten seconds, and with a reply on looking away", async () => {
  for (let i = 0; i < 25; i++) await waitForCounts();
  await start("stage");
  isAttentive.value = true;
  endInView.value = "stage";
  for (let n = 2; n < 17; n++) {
    markRead({ kind: "channel", id: "stage" }, `m${n}`);
    await waitForCounts();
  }
  isAttentive.value = false;
  await answer("receipt.mark", {});
  const marks = socket.requests("receipt.mark");
  assert.deepEqual([marks[0]?.d.lastReadMessageId, marks.at(-1)?.d.lastReadMessageId], ["m2", "m16"]);
  assert.deepEqual(
    marks.map(({ id }) => !!id),
    [false, false, true],
  );
});

test("a new author causes no request", async () => {
  await start("fair");
  nameIn("harbor", { id: "bea", username: "bea", displayName: null });
  await answer("nickname.list", { nicknames: [], complete: false });
  const member = { communityId: "harbor", nickname: "Nick", roleIds: ["red"] };
  const sender = { user: { id: "nils", username: "nils" }, member };
  emit("newMessage", { message: { id: "m2", channelId: "fair", authorId: "nils" }, sender });
  assert.deepEqual(
    [nameIn("harbor", userOf("nils")), memberRoleIds("harbor", "nils").value?.roleIds],
    ["Nick", ["red"]],
  );
  await waitForCounts();
  assert.ok(!JSON.stringify(socket.sent).includes("nils"));
});

test("a reaction to a popular message stays the user's own", async () => {
  await start("raffle");
  const timeline = timelineOf({ kind: "channel", id: "raffle" }, "harbor");
  void openTimeline(timeline);
  const message = (count: number, me?: boolean) => ({
    id: "m1",
    channelId: "raffle",
    reactions: [{ emoji: "🎉", userIds: ["oskar"], count, me }],
  });
  await answer("message.list", { messages: [message(900)] });
  for (const row of timeline.rows.value) void addReaction(row, "🎉");
  await answer("reaction.add", message(901, true));
  emit("reactionsCounted", { messageId: "m1", channelId: "raffle", counts: [{ emoji: "🎉", count: 950 }] });
  assert.deepEqual(
    timeline.rows.value[0]?.reactions.map((one) => [one.count, isMine(one)]),
    [[950, true]],
  );
});

test("a reminder counts once, also if it fires during a resync, and not after it was read during sleep", async () => {
  const fire = (id: string) => emit("reminderFired", { id });
  await start("hut", () => fire("m1"));
  for (const id of ["m2", "m2", "e1"]) fire(id);
  assert.equal(unreadInInbox.value, 3);
  emit("messageSaved", { messageId: "m2" });
  emit("reminderRead", { id: "e1" });
  assert.equal(unreadInInbox.value, 1);
  await start("hut");
  assert.equal(unreadInInbox.value, 0);
  assert.equal(socket.requests("start.get").length, 1);
});

test("the channel of a truncated link stays out of focus", async () => {
  const id = "01a2d53a-f585-74b8-8d81-e86b11f85cc1";
  await start(id);
  for (const linked of [id, id.slice(0, -1)]) timelineOf({ kind: "channel", id: linked }, "harbor");
  const inFocus = socket.requests("focus").at(-1)?.d.channels as string[];
  assert.equal(inFocus.at(-1), id);
});

test("events that overtake a prefetched page aren't lost", async () => {
  await start("slip");
  const where = { kind: "channel", id: "slip" } as const;
  prefetchTimeline(where);
  await handled();
  emit("newMessage", { message: { id: "m3", channelId: "slip", authorId: "ida" } });
  emit("userProfileUpdated", { userId: "ida", displayName: "New" });
  const users = ["ida", "jon"].map((id) => ({ id, displayName: "Old" }));
  await answer("message.list", { ...page("slip", "m2", "m1"), details: { unread: count("slip", 1), users } });
  assert.deepEqual([userOf("ida")?.displayName, userOf("jon")?.displayName], [undefined, "Old"]);
  await waitForCounts();
  await answer("receipt.count", count("slip", 2));

  socket.sent = [];
  const timeline = timelineOf(where, "harbor");
  await openTimeline(timeline);
  assert.deepEqual([peekUnread("slip").messages, timeline.firstUnread.value, timeline.has("m3")], [2, "m2", true]);
  assert.deepEqual(socket.requests("message.list"), []);
});
