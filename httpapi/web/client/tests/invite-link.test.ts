import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { inviteIn } from "../state/invite-link";

test("an invite is found in a link, in a sentence, or as a code", () => {
  const invite = { code: "aB3-x_9", host: "chat.example.org" };
  for (const [pasted, want] of [
    ["https://chat.example.org/join/aB3-x_9", invite],
    ["chat.example.org/join/aB3-x_9/", invite],
    ["https://chat.example.org/#/join/aB3-x_9", invite],
    ["Join us: <https://chat.example.org/join/aB3-x_9?from=mail>.", invite],
    ["http://127.0.0.1:3000/join/abc", { code: "abc", host: "127.0.0.1:3000" }],
    [" aB3-x_9 ", { code: "aB3-x_9" }],
    ["https://chat.example.org/join/", undefined],
    ["https://chat.example.org/c/1/2", undefined],
    ["two words", undefined],
  ] as const)
    assert.deepEqual(inviteIn(pasted), want, pasted);
});
