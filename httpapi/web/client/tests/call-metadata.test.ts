import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { ownMetadata, parseWatching } from "../call/metadata";
import { watched } from "../call/watching";

test("the metadata names the watched streams, within the media server's limit", () => {
  watched.value = Array.from({ length: 200 }, (_, n) => String(n).padStart(36, "0"));
  assert.ok(ownMetadata().length <= 4096);
  assert.deepEqual(parseWatching(ownMetadata()), watched.value.slice(0, 100));
});

test("any metadata yields a list of IDs", async () => {
  const metadata = fc.oneof(
    fc.string(),
    fc.json(),
    fc.json().map((value) => `{"watching":${value}}`),
  );
  await fc.assert(
    fc.property(metadata, (text) => parseWatching(text).every((id) => typeof id === "string")),
    { seed: 1, numRuns: 1000 },
  );
});
