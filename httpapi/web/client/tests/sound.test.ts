import assert from "node:assert/strict";
import { test } from "node:test";
import { soundNameOf } from "../expression/sound-name";

test("a sound is named after its file", () => {
  for (const [file, name] of [
    ["sad_trombone (1).mp3", "sad trombone"],
    ["air-horn.mp3.MP3", "air horn"],
    ["Tro\u0308te - Kopie.m4a", "Tröte"], // macOS decomposes umlauts
    ["Uh-oh v1.2", "Uh-oh v1.2"],
    [`${"🎺".repeat(60)}.flac`, "🎺".repeat(50)],
    [".wav", ""],
  ] as const)
    assert.equal(soundNameOf(file), name);
});
