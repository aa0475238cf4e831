import assert from "node:assert/strict";
import { test } from "node:test";
import { pushManager, showing, workerHandlers } from "./push-browser";
import { FakeSocket } from "./server";
import "../worker";
import { disablePush, enablePush, renewPush } from "../notice/device";
import { renewAccessToken, setAccessToken } from "../wire/access";
import { connect, disconnect } from "../wire/connection";
import { forgetRetryKey } from "../wire/retry-key";
import { serviceWorker } from "../wire/secure";

/** The server's key, and the endpoints that it sends to. */
const server = { publicKey: "-_8A", endpoints: new Set<string>() };

function answer(operation: string, { endpoint = "" }: { endpoint?: string } = {}) {
  if (operation.endsWith("unsubscribe")) server.endpoints.delete(endpoint);
  else if (operation.endsWith("subscribe")) server.endpoints.add(endpoint);
  return { publicKey: server.publicKey, accessToken: "t" };
}

Object.assign(globalThis, {
  fetch: async (path: string, { body = "{}" }) => Response.json(answer(path, JSON.parse(body))),
});
setAccessToken("t");
connect();
const socket = FakeSocket.last;
await socket.open();
socket.receive({ ev: "ready", d: { session: "s" } });
socket.send = (frame) => {
  const { id, op, d } = JSON.parse(frame);
  queueMicrotask(() => socket.receive({ id, ok: answer(op, d) }));
};

/** Returns the browser's endpoint, which must be for the server's key and known to the server. */
function workingEndpoint() {
  const { key, endpoint = "" } = pushManager.current ?? {};
  assert.equal(key, server.publicKey);
  assert.ok(server.endpoints.has(endpoint));
  return endpoint;
}

test("a subscription that works is kept", async () => {
  await enablePush();
  const endpoint = workingEndpoint();
  await renewPush();
  assert.equal(workingEndpoint(), endpoint);
});

test("a subscription is replaced when the server has another key", async () => {
  server.publicKey = "AAEC";
  await renewPush();
  assert.deepEqual([...server.endpoints], [workingEndpoint()]);
});

test("a subscription that has expired or is gone is replaced", async () => {
  const expired = workingEndpoint();
  Object.assign(pushManager.current ?? {}, { expirationTime: 1 });
  await renewPush();
  assert.ok(workingEndpoint() !== expired);
  pushManager.current = null;
  await renewPush();
  workingEndpoint();
});

test("the worker subscribes again when the browser ends a subscription", async () => {
  const oldSubscription = pushManager.current;
  pushManager.current = null;
  await new Promise((waitUntil) => workerHandlers.get("pushsubscriptionchange")?.({ oldSubscription, waitUntil }));
  workingEndpoint();
  assert.ok(!server.endpoints.has(oldSubscription?.endpoint ?? ""));
});

test("the worker and the pages repeat each other's unanswered refresh with its key", async () => {
  const { fetch } = globalThis;
  const bodies: unknown[] = [];
  globalThis.fetch = (_, options) => Promise.reject(bodies.push(options?.body));
  const worker = () => new Promise((waitUntil) => workerHandlers.get("pushsubscriptionchange")?.({ waitUntil }));
  for (const order of [
    [worker, renewAccessToken],
    [renewAccessToken, worker],
  ]) {
    forgetRetryKey();
    for (const refresh of order) await new Promise((later) => setTimeout(later)).then(refresh).catch(() => undefined);
  }
  globalThis.fetch = fetch;
  assert.deepEqual(
    bodies.map((body) => bodies.indexOf(body)),
    [0, 0, 2, 2],
  );
});

test("push notifications that were turned off stay off", async () => {
  await disablePush();
  await renewPush();
  assert.equal(pushManager.current, null);
  disconnect();
});

test("the worker shows one notification for each conversation", async () => {
  const push = ([channelId, tag]: string) => {
    const data = { json: () => ({ title: channelId, tag, data: { channelId, messageId: tag } }) };
    return new Promise((waitUntil) => workerHandlers.get("push")?.({ data, waitUntil }));
  };
  await Promise.all(["a1", "b2", "a3", "a3"].map(push));
  assert.deepEqual(
    [...showing].map(({ title }) => title),
    ["b", "a (2)"],
  );
});

test("a push shows its own text, also after a mention", async () => {
  showing.clear();
  for (const [type, body] of [
    ["USER_MENTION", "deleted since"],
    ["CHANNEL_MESSAGE", "small talk"],
  ]) {
    const data = { json: () => ({ title: "#quay", body, tag: body, data: { type, channelId: "q", messageId: body } }) };
    await new Promise((waitUntil) => workerHandlers.get("push")?.({ data, waitUntil }));
  }
  const shown = [...showing].map(({ title, body }) => `${title}: ${body}`);
  assert.deepEqual(shown, ["#quay (2): small talk"]);
});

test("a push for a call sounds unless a page has shown that call", async () => {
  const data = { json: () => ({ title: "push", tag: "call-g-1", data: { type: "CALL", directMessageGroupId: "g" } }) };
  const registration = await serviceWorker?.ready;
  for (const [ringsUntil, want] of [
    [Date.now() + 60_000, ["page", true]],
    [Date.now() - 1, ["push", false]],
    [undefined, ["push", false]],
  ]) {
    showing.clear();
    await registration?.showNotification("page", { tag: "call-g", data: { ringsUntil } });
    await new Promise((waitUntil) => workerHandlers.get("push")?.({ data, waitUntil }));
    assert.deepEqual(
      [...showing].flatMap(({ title, silent }) => [title, silent]),
      want,
    );
  }
});

test("a click on a notification goes to a tab with the chat, or else to a new one", async () => {
  const others = ["/public/channels/1", "/help", "/api-docs", "/api/file/1", "/notices.txt", "/claim", "/join/abc"];
  for (const chat of ["/", "/login", "/c/1/2", "/settings/profile", undefined]) {
    const opened: string[] = [];
    const tabs = others.concat(chat ?? []).map((path) => ({
      url: `http://rookery.test${path}`,
      focus: async () => ({ postMessage: ({ open }: { open: string }) => opened.push(`${open} in ${path}`) }),
    }));
    const openWindow = async (path: string) => opened.push(`${path} in a new tab`);
    Object.assign(self, { clients: { matchAll: async () => tabs, openWindow } });
    const notification = { data: { path: "/dm/1/2" }, close() {} };
    await new Promise((waitUntil) => workerHandlers.get("notificationclick")?.({ notification, waitUntil }));
    assert.deepEqual(opened, [`/dm/1/2 in ${chat ?? "a new tab"}`]);
  }
});

test("each reminder has its own notification, which opens its message or event", async () => {
  showing.clear();
  for (const [i, about] of [{ messageId: "m1" }, { messageId: "m2" }, { eventId: "e" }].entries()) {
    const push = { tag: `reminder-${i}`, data: { type: "REMINDER", communityId: "c", channelId: "h", ...about } };
    await new Promise((waitUntil) => workerHandlers.get("push")?.({ data: { json: () => push }, waitUntil }));
  }
  const paths = [...showing].map(({ data }) => data?.path);
  assert.deepEqual(paths, ["/c/c/h/m1", "/c/c/h/m2", "/c/c/events/e"]);
});
