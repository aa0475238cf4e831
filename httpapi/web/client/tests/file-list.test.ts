import assert from "node:assert/strict";
import { test } from "node:test";
import { distinct, pageAt, pageSize, positionOf, withMessage, withoutMessage } from "../chat/file-list";
import type { Message } from "../sdk/types";
import { readPages } from "../state/pages";

const sent = (id: string, time: number, parentMessageId?: string) =>
  ({ id, sentAt: new Date(time).toISOString(), parentMessageId }) as Message;
const idsOf = (rows: Message[]) => rows.map(({ id }) => id);

test("pages list each message once, however many have the same time", async () => {
  for (const perInstant of [1, 7, pageSize, pageSize + 1, 100]) {
    const all = Array.from({ length: 200 }, (_, i) => sent(`${i}`, 5000 - Math.floor(i / perInstant)));
    const { rows } = await readPages(async (token) => {
      const { before, offset } = positionOf(token);
      return pageAt(token, all.filter(({ sentAt }) => !before || sentAt < before).slice(offset, offset + pageSize));
    });
    assert.deepEqual(idsOf(distinct(rows)), idsOf(all), `${perInstant} per instant`);
  }
});

test("a message takes its place by time, unless a later page has it", () => {
  const list = { rows: [sent("c", 30), sent("a", 10)], next: "11 0" };
  assert.deepEqual(idsOf(withMessage(list, sent("d", 40)).rows), ["d", "c", "a"]);
  assert.deepEqual(idsOf(withMessage(list, sent("b", 20)).rows), ["c", "b", "a"]);
  assert.deepEqual(idsOf(withMessage(list, sent("c", 30)).rows), ["c", "a"]);
  assert.equal(withMessage(list, sent("old", 5)), list);
  assert.deepEqual(idsOf(withMessage({ rows: list.rows }, sent("old", 5)).rows), ["c", "a", "old"]);
});

test("a deleted message takes the replies of its thread along", () => {
  const list = { rows: [sent("reply", 30, "first"), sent("other", 20), sent("first", 10)] };
  assert.deepEqual(idsOf(withoutMessage(list, "first").rows), ["other"]);
  assert.equal(withoutMessage(list, "unknown"), list);
});
