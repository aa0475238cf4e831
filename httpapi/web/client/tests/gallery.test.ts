import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { gridOf, pageSizeOf, tileGap } from "../call/grid";
import { countSilence, type Orderable, reorder } from "../call/tile-order";

test("a page fits its area, with tiles that are large enough", async () => {
  const length = fc.integer({ min: 140, max: 4000 });
  await fc.assert(
    fc.property(fc.record({ width: length, height: length }), fc.integer({ min: 1, max: 99 }), (area, people) => {
      const tiles = Math.min(people, pageSizeOf(area));
      const { columns, width, height } = gridOf(tiles, area);
      assert.ok(columns * (width + tileGap) - tileGap <= area.width);
      assert.ok(Math.ceil(tiles / columns) * (height + tileGap) - tileGap <= area.height);
      assert.ok(width >= 130 && height >= 80);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

test("speakers and cameras come first, and move few tiles", () => {
  // Each letter is a caller, in upper case with a camera. A page has three tiles.
  const story: [what: string, callers: string, speakers: string, seconds: number, want: string, pinned?: string][] = [
    ["cameras come first", "abcdEF", "", 1, "efa bcd"],
    ["a cough", "abcdEF", "c", 1, "efa bcd"],
    ["a speaker replaces a tile without video", "abcdEF", "d", 2, "efd abc"],
    ["a visible speaker", "abcdEF", "f", 2, "efd abc"],
    ["a speaker replaces a silent camera", "abcdEF", "bdf", 2, "bfd eac"],
    ["the others only pause", "abcdEF", "ab", 4, "bfd eac"],
    ["one has finished, and one is pinned", "abcdEF", "ab", 1, "bad efc", "d"],
    ["everyone is silent", "abcdEF", "", 50, "bad efc"],
    ["the cameras return", "abcdEF", "", 10, "bef acd"],
    ["one joins", "abcdEFg", "", 1, "bef acdg"],
    ["a camera starts", "abcdEFG", "", 1, "efg abcd"],
    ["most leave", "aG", "", 1, "ga "],
  ];
  let order: Orderable[] = [];
  let silence = new Map<string, number>();
  let before = new Set<string>();
  for (const [what, callers, speakers, seconds, want, pinned] of story) {
    for (let second = 0; second < seconds; second++) {
      silence = countSilence(silence, before, new Set(speakers));
      before = new Set(speakers);
      const tiles = [...callers].map((letter): Orderable => {
        const key = letter.toLowerCase();
        return {
          key,
          video: key === letter ? "none" : "camera",
          silentSeconds: silence.get(key) ?? Infinity,
          isPinned: key === pinned,
        };
      });
      order = reorder(tiles, order, 3);
    }
    const keys = order.map(({ key }) => key).join("");
    assert.equal(`${keys.slice(0, 3)} ${keys.slice(3)}`, want, what);
  }
});

test("an order has everyone once, and stays while nothing changes", async () => {
  const tile = fc.record({
    key: fc.nat(40).map(String),
    video: fc.constantFrom("stream", "camera", "none"),
    silentSeconds: fc.constantFrom(0, 4, 5, 59, 60, Infinity),
    isPinned: fc.constantFrom(true, false, false, false),
  });
  const calls = fc.uniqueArray(tile, { selector: ({ key }) => key, maxLength: 30, size: "max" });
  await fc.assert(
    fc.property(calls, calls, fc.integer({ min: 1, max: 25 }), (tiles, previous, pageSize) => {
      const order = reorder(tiles, previous, pageSize);
      assert.ok(order.length === tiles.length && tiles.every((each) => order.includes(each)));
      assert.deepEqual(reorder(tiles, order, pageSize), order);
    }),
    { seed: 1, numRuns: 500 },
  );
});
