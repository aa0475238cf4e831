import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { describeMessage } from "../attachment/describe";
import type { Message } from "../sdk/types";

const photo = { filename: "boat.png", fileType: "IMAGE" };
const fallback = { type: "PLAINTEXT", text: "What the server has written", fallback: true };
const cases: Record<string, object> = {
  "Image boat.png": { attachments: [photo] },
  "Look, Image A red boat": {
    spans: [{ type: "PLAINTEXT", text: "Look" }],
    attachments: [{ ...photo, description: "A red boat" }],
  },
  Spoiler: { attachments: [{ ...photo, filename: "SPOILER_boat.png", description: "It sinks" }] },
  "Video launch.mp4, File plan.pdf": {
    attachments: [{ filename: "launch.mp4", fileType: "VIDEO" }, { filename: "plan.pdf" }],
  },
  "Voice message": { attachments: [{ filename: "memo.mp3", memo: {} }] },
  "Forwarded, Image boat.png": { spans: [fallback], extra: { fallbackSpans: 1, forwarded: {} }, attachments: [photo] },
  "Sticker: Rook Thread: Launch": {
    spans: [fallback],
    extra: { fallbackSpans: 1, stickers: [{ name: "Rook" }], thread: { name: "Launch" } },
  },
};

for (const [wanted, content] of Object.entries(cases))
  test(`a screen reader hears "${wanted}"`, () =>
    assert.equal(describeMessage({ spans: [], attachments: [], ...content } as unknown as Message), wanted));
