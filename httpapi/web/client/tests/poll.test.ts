import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { pollOf, toggled, vote } from "../state/poll";
import { setAccessToken } from "../wire/access";
import { connect, on } from "../wire/connection";
import { FakeSocket } from "./server";

test("a click chooses, replaces or takes back an answer", () => {
  assert.deepEqual(toggled([], 1), [1]);
  assert.deepEqual(toggled([0], 1), [1]);
  assert.deepEqual(toggled([1], 1), []);
  assert.deepEqual(toggled([0], 1, true), [0, 1]);
  assert.deepEqual(toggled([0, 1], 0, true), [1]);
});

const inChannel = (id: string) => ({ id, channelId: "quay", directMessageGroupId: null });
const stateOf = (messageId: string, voters: number, mine: number[] = []) => ({
  messageId,
  results: { counts: [voters, 0], voters },
  mine,
});

test("the polls of a page load together, and a late reply doesn't undo an event", async () => {
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  const requests: string[] = [];
  let duringVote = () => {};
  socket.send = (frame) => {
    const { id, op, d } = JSON.parse(frame);
    const reply = (ok: unknown) => queueMicrotask(() => socket.receive({ id, ok }));
    if (op === "poll.list") {
      requests.push(`${d.channelId}:${d.messageIds}`);
      reply([stateOf("lunch", 1), stateOf("dinner", 2, [0])]);
    } else if (op === "poll.vote") {
      queueMicrotask(duringVote);
      reply(stateOf(d.messageId, 3, d.answers));
    }
  };
  socket.receive({ ev: "ready", d: { session: "s" } });
  const loaded = await Promise.all(["lunch", "dinner", "deleted"].map((id) => pollOf(inChannel(id)).settled()));
  assert.deepEqual(loaded, [stateOf("lunch", 1), stateOf("dinner", 2, [0]), null]);
  assert.deepEqual(requests, ["quay:lunch,dinner,deleted"]);

  const lunch = inChannel("lunch");
  await vote(lunch, [0]);
  assert.deepEqual(pollOf(lunch).peek(), stateOf("lunch", 3, [0]));

  duringVote = () => socket.receive({ ev: "pollUpdated", d: stateOf("lunch", 9) });
  await vote(lunch, [1]);
  assert.deepEqual(pollOf(lunch).peek(), stateOf("lunch", 9, [1]));

  socket.receive({ ev: "pollVoteUpdated", d: { messageId: "lunch", answers: [] } }); // on another device
  await new Promise((handled) => on("pollVoteUpdated", handled));
  assert.deepEqual(pollOf(lunch).peek(), stateOf("lunch", 9));
  assert.deepEqual(pollOf(inChannel("dinner")).peek(), stateOf("dinner", 2, [0]));
});
