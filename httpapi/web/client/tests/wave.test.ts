import assert from "node:assert/strict";
import { test } from "node:test";
import { barsOf, describeSound } from "../attachment/wave";

test("a waveform fits the server's limit and keeps the last peak", () => {
  for (const length of [1, 2, 255, 256, 257, 100_003]) {
    const { waveform } = describeSound(new Float32Array(length).fill(-0.3, -1), 1);
    assert.equal(atob(waveform).length, Math.min(length, 256));
    assert.equal(barsOf(waveform, 56).at(-1), 1);
  }
});

test("silence and a missing waveform are flat", () => {
  for (const waveform of ["", describeSound([0, 0], 1).waveform]) assert.deepEqual(barsOf(waveform, 3), [0, 0, 0]);
});
