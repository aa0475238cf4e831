import assert from "node:assert/strict";
import { test } from "node:test";
import { parseBotLink } from "../bot/bot-link";

const id = "0193a0c4-7b1e-7c3d-9a55-0123456789ab";
const snowflake = "1234567890123456789";

test("reads links to bots", () => {
  for (const [link, botId, permissions] of [
    [` ${id} `, id, undefined],
    [`https://chat.example/settings/bots?client_id=${id}`, id, undefined],
    [`https://chat.example/oauth2/authorize?client_id=${snowflake}&scope=bot&permissions=2048`, snowflake, "2048"],
    [`?client_id=${id}&permissions=all`, id, undefined],
  ] as const)
    assert.deepEqual(parseBotLink(link), { botId, permissions }, link);
  for (const link of ["", "dice", "https://chat.example/join/abc", "?client_id=../x"])
    assert.equal(parseBotLink(link), undefined, link);
});
