// Uses the package as its README describes it, against a real server. It prints "passed".
import assert from "node:assert/strict";
import { Client, type ClientOptions, type FeedMessage, type SavedLogin, textOf } from "rookery-client";

const [url = "", password = "", invite = ""] = process.argv.slice(2);
const next = async (feed: AsyncIterator<FeedMessage>) => (await feed.next()).value as FeedMessage;

/** Loses the connection right after the next request for this operation, so that its answer is lost. */
let cutAfter = "";
class UnsteadySocket extends WebSocket {
  override send(text: string) {
    super.send(text);
    if (JSON.parse(text).op !== cutAfter) return;
    cutAfter = "";
    this.onmessage = null;
    this.close(4999);
  }
}

let saved: SavedLogin | undefined;
const saveLogin: ClientOptions["saveLogin"] = (login) => {
  saved = login;
};
const owner = new Client({ url, name: "Tour für Übende", saveLogin, WebSocket: UnsteadySocket });

// Logging in
await assert.rejects(owner.call("user.profile"), /logIn first/);
await assert.rejects(owner.logIn({ username: "owner", password: "wrong" }), { errorCode: "UNAUTHENTICATED" });
await assert.rejects(owner.logIn({ botToken: "wrong" }), { status: 401 });
const me = await owner.logIn({ username: "owner", password });
const firstLogin = saved;
assert.ok(firstLogin);
await owner.logIn(firstLogin);
assert.notEqual(saved?.refreshToken, firstLogin.refreshToken);
assert.equal((await owner.call("session.list")).find(({ isCurrent }) => isCurrent)?.deviceName, "Tour für Übende");
const [community] = (await owner.call("start.get")).communities;
assert.ok(community?.channels?.[0]);
const communityId = community.id;
const general = { channelId: community.channels[0].id };

// Lost answers
const feed = owner.messages(general, { last: 1 });
assert.match(textOf(await next(feed)), /^Welcome/);
cutAfter = "message.send";
const sent = await owner.send(general, "**once**");
cutAfter = "user.profile";
assert.equal((await owner.call("user.profile")).id, me.id);
cutAfter = "message.pin";
await assert.rejects(owner.call("message.pin", { messageId: sent.id }), { code: "offline" });
const repeated: Client["call"] = (op, ...request) => {
  cutAfter = op;
  return owner.call(op, ...request);
};
const reaction = { messageId: sent.id, emoji: "👍" };
await repeated("reaction.add", reaction);
assert.equal((await owner.call("message.get", { id: sent.id })).reactions[0]?.userIds.length, 1);
await repeated("reaction.remove", reaction);
await repeated("receipt.mark", { ...general, lastReadMessageId: sent.id });
await repeated("receipt.markUnread", { ...general, messageId: sent.id });
await repeated("message.edit", { id: sent.id, spans: [{ type: "PLAINTEXT", text: "**once**" }] });
await assert.rejects(owner.call("reaction.add", { ...reaction, messageId: communityId }), {
  operation: "reaction.add",
  stack: /^Error: reaction\.add: .*tour\.js:\d+/s,
});
await owner.send({ ...general, parentMessageId: sent.id }, "in a thread");
assert.equal((await owner.call("message.get", { id: sent.id })).replyCount, 1);
await assert.rejects(owner.send(general, ""), { status: 400 });

// Files
const content = "x".repeat(700_000);
const file = await owner.upload(new File([content], "notes.txt", { type: "text/plain" }));
await owner.send(general, { text: "notes", attachments: [file.id] });
assert.equal(await (await owner.fetch(`/api/file/${file.id}`)).text(), content);
await assert.rejects(owner.fetch("//127.0.0.1:1/"), /must not get the token/);
assert.deepEqual([textOf(await next(feed)), textOf(await next(feed))], ["**once**", "notes"]);
assert.equal(textOf(await next(owner.messages(general, { after: sent.seq }))), "notes");

// A bot, in mode "focused"
let { bot: account, token } = await owner.call("bot.create", { name: "Tour" });
await owner.call("bot.add", { communityId, botId: account.user.id, actions: ["READ_CHANNEL", "READ_MESSAGE"] });
let report: (error: unknown) => void;
const reported = new Promise((resolve) => {
  report = resolve;
});
const bot = new Client({ url, mode: "focused", onError: (error) => report(error) });
bot.on("newMessage", () => Promise.reject("of a handler"));
await bot.logIn({ botToken: `${token}\n` });
const botFeed = bot.messages(general, { last: 1 });
assert.equal(textOf(await next(botFeed)), "notes");
for (const text of ["caught up, maybe before the focus is set", "live"]) {
  await owner.send(general, text);
  assert.equal(textOf(await next(botFeed)), text);
}
assert.equal(await reported, "of a handler");
await owner.call("bot.remove", { communityId, botId: account.user.id });
await assert.rejects(botFeed.next(), { status: 403 });
bot.close();

// DMs and pages
const registration = { username: "ada", password, code: invite };
await owner.call("user.register", registration);
const ada = new Client({ url });
const { id: adaId } = await ada.logIn(registration);
const dm = { directMessageGroupId: (await repeated("dm.create", { userIds: [adaId] })).id };
assert.equal((await owner.call("dm.list")).length, 1);
const dmFeed = ada.messages(dm, { last: 5 });
await owner.send(dm, "hello");
const hello = await next(dmFeed);
await ada.send(hello, "hello yourself");
assert.equal(textOf(await next(dmFeed)), "hello yourself");

async function count<Page>(pages: AsyncIterable<Page>, entriesOf: (page: Page) => unknown[]) {
  let entries = 0;
  for await (const page of pages) entries += entriesOf(page).length;
  return entries;
}
const all = <T>(page: T) => page;
const limit = 1;
assert.equal(await count(ada.pages("message.listGroup", { groupId: dm.directMessageGroupId, limit }), (p) => p.messages), 2);
assert.equal(await count(owner.pages("search.messages", { groupId: dm.directMessageGroupId, limit }), (p) => p.messages), 2);
assert.equal(await count(owner.pages("member.list", { communityId, limit }), all), 2);
assert.equal(await count(owner.pages("pin.list", general), all), 1);
await owner.call("moderation.ban", { communityId, userId: adaId });
assert.equal(await count(owner.pages("moderation.bans", { communityId, limit }), all), 1);

// All conversations, from a stored position
const earlier = owner.allMessages();
await owner.send(general, "before the pause");
assert.equal(textOf(await next(earlier)), "before the pause");
const after = JSON.parse(JSON.stringify(earlier.position()));
await earlier.return();
await owner.send({ ...general, parentMessageId: sent.id }, "a reply");
await owner.send(general, "a message");
const later = owner.allMessages({ after });
assert.deepEqual([textOf(await next(later)), textOf(await next(later))], ["a reply", "a message"]);
await later.return();

// Two tabs with one stored login
let stored: SavedLogin | undefined;
const store = (login?: SavedLogin) => {
  stored = login;
};
const tabs = [1, 2].map(() => new Client({ url, saveLogin: store }));
await tabs[0]?.logIn({ username: "owner", password });
await tabs[1]?.logIn(stored as SavedLogin);
const realNow = Date.now;
for (const [turn, tab] of [...tabs, ...tabs].entries()) {
  const before = stored?.refreshToken;
  Date.now = () => realNow() + (turn + 1) * 3600_000; // the token is due
  await tab.fetch("/api/users/profile");
  assert.ok(stored && stored.refreshToken !== before);
  await tab.call("user.profile");
}
Date.now = realNow;
for (const tab of tabs) tab.close();

// The end of a login
let onError: ClientOptions["onError"];
const unnoticed = new Promise((resolve) => {
  onError = resolve;
});
await new Client({ url, onError }).logIn({ botToken: token });
({ token } = await owner.call("bot.resetToken", { botId: account.user.id }));
assert.match(`${await unnoticed}`, /token was reset/);
const leaving = new Client({ url, WebSocket: UnsteadySocket });
await leaving.logIn({ botToken: token });
leaving.onState((state) => state === "waiting" && leaving.close());
cutAfter = "user.profile";
await assert.rejects(leaving.call("user.profile"), { code: "closed" });
const ended = assert.rejects(dmFeed.next(), { status: 401 });
await owner.call("session.revokeAll", { id: adaId });
await ended;
assert.equal(ada.state, "ended");
await owner.call("account.password", { currentPassword: password, newPassword: `${password} too` });
assert.equal((await owner.call("user.profile")).id, me.id);
const lastLogin = saved;
assert.ok(lastLogin);
await owner.logOut();
assert.equal(saved, undefined);
assert.deepEqual(await feed.next(), { done: true, value: undefined });
await assert.rejects(owner.logIn(lastLogin), { errorCode: "REFRESH_TOKEN_INVALID" });
const late = assert.rejects(owner.logIn({ username: "owner", password: `${password} too` }), { code: "closed" });
await owner.logOut();
await late;
assert.equal(saved, undefined);
console.log("passed");
