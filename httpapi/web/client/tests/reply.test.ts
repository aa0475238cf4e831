import assert from "node:assert/strict";
import { test } from "node:test";
import type { Message } from "../sdk/types";
import "./browser";

const { withoutQuoteOf, withQuoteOf } = await import("../state/reply");

const spans = (text: string) => [{ type: "PLAINTEXT", text }];
const original = { id: "original", authorId: "ann", spans: spans("edited") } as Message;
const reply = {
  id: "reply",
  replyToId: "original",
  replyTo: { id: "original", authorId: "ann", spans: spans("first"), parentMessageId: "thread" },
} as Message;

test("a quote follows the edit of its original", () => {
  assert.deepEqual(withQuoteOf(original)(reply).replyTo?.spans, spans("edited"));
  assert.equal(withQuoteOf({ ...original, id: "other" })(reply), reply);
});

test("a quote loses its text when the original or its thread is deleted", () => {
  for (const id of ["original", "thread"])
    assert.deepEqual(JSON.parse(JSON.stringify(withoutQuoteOf(id)(reply))), { id: "reply", replyToDeleted: true });
  assert.equal(withoutQuoteOf("other")(reply), reply);
});
