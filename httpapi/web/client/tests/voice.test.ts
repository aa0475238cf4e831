import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { peopleInCall } from "../state/voice";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

const namesIn = (id: string) => peopleInCall({ kind: "channel", id }).map((user) => user.username);
const user = (username: string) => ({ id: username, username });

test("the initial data contains the people in all calls, so the client sends no request for each channel", async () => {
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  assert.deepEqual(namesIn("workshop"), []);
  socket.receive({ ev: "ready", d: { session: "s" } });
  const [start] = socket.requests("start.get");
  const calls = [{ channelId: "workshop", directMessageGroupId: null, users: [user("oskar")] }];
  socket.receive({
    id: start?.id,
    ok: { user: user("bea"), communities: [], directMessages: [], notifications: {}, calls },
  });
  await new Promise((resolve) => setTimeout(resolve, 0));
  assert.deepEqual(namesIn("workshop"), ["oskar"]);

  // Somebody joins the call of a channel that was empty and that the page has not shown yet.
  socket.receive({ n: 1, ev: "voiceChannelUserJoined", d: { channelId: "hide", user: user("noor") } });
  await new Promise((resolve) => setTimeout(resolve, 200));
  assert.deepEqual(namesIn("hide"), ["noor"]);
  assert.equal(socket.requests("voice.list").length, 0);
});
