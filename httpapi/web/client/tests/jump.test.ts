import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import type { Message } from "../sdk/types";
import { prepareJumpToEnd } from "../state/jump";
import { MessageWindow } from "../state/window";
import { connectionState } from "../wire/connection";

for (const [before, meanwhile, want] of [
  ["online", "online", [true, "newest"]],
  ["online", "waiting", [false, "old"]],
  ["waiting", "waiting", [false, "old"]],
] as const)
  test(`a jump to the end that begins ${before} and goes on ${meanwhile}`, async () => {
    const page = (id: string) => async () => ({
      messages: [{ id } as Message],
      hasOlder: true,
      hasNewer: id === "old",
    });
    const source = { maxRows: 9, end: page("newest"), around: page("old"), older: page("old"), newer: page("old") };
    const messages = new MessageWindow({ kind: "channel", id: "quay" }, source);
    await messages.goTo("old");
    connectionState.value = before;
    const jump = prepareJumpToEnd(messages);
    connectionState.value = meanwhile;
    connectionState.value = "online";
    assert.deepEqual([await jump, messages.rows.value[0]?.id], want);
  });
