import assert from "node:assert/strict";
import { test } from "node:test";
import { suggestUsername } from "../login/username";

test("an invalid username gets a suggestion", () => {
  const rows: [typed: string, suggestion?: string][] = [
    ["Mara López", "mara.lopez"],
    ["Seán O’Groß", "sean.ogross"],
    ["mara..lopez", "mara.lopez"],
    ["mara@example.org", "mara"],
    ["@mara", "mara"],
    ["mara.", "mara"],
    ["ｍａｒａ", "mara"],
    ["Юлия Жукова", "yuliya.zhukova"],
    ["田中 Taro", "taro"],
    ["田中", "user1234"],
    ["فاطمة", "user1234"],
    ["Lǐ", "li1234"],
    ["ß".repeat(32), "s".repeat(32)],
    ["Mara.Lopez "],
    [" "],
  ];
  for (const [typed, suggestion] of rows) assert.equal(suggestUsername(typed, 1234), suggestion);
});
