import assert from "node:assert/strict";
import { test } from "node:test";
import { expandingPages } from "../sdk/compressed-page";

/** Returns what the listener gets for these frames, until the websocket closes. */
function receive(...frames: (string | ArrayBuffer)[]) {
  const seen: unknown[] = [];
  return new Promise((resolve) => {
    const listener = { received: (text: string) => seen.push(JSON.parse(text)), closed: () => resolve(seen) };
    const socket = expandingPages(listener, () => seen.push("failure"));
    for (const frame of frames) socket.received(frame);
    socket.closed(1000, "");
  });
}

const head = '{"id":7,"counts":[500,1],"mine":[1]}\n';
const pageWith = (...reactions: object[]) => ({ messages: reactions.map((one) => ({ reactions: [one] })) });

test("a compressed page becomes an ordinary reply, and keeps its place among the frames", async () => {
  const text = new Blob([JSON.stringify(pageWith({ emoji: "👍" }, { emoji: "🎉" }))]);
  const compressed = await new Response(text.stream().pipeThrough(new CompressionStream("deflate-raw"))).blob();
  const page = await new Blob([head, compressed]).arrayBuffer();
  const reply = { id: 7, ok: pageWith({ emoji: "👍", count: 500 }, { emoji: "🎉", count: 1, me: true }) };
  assert.deepEqual(await receive("1", page, "2", page, "3"), [1, reply, 2, reply, 3]);
});

test("a damaged page is reported, and holds nothing up", async () => {
  assert.deepEqual(await receive(await new Blob([head, "no page"]).arrayBuffer(), "1"), ["failure", 1]);
});
