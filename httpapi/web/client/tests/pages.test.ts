import assert from "node:assert/strict";
import { test } from "node:test";
import { pageOf, readPages } from "../state/pages";

const pagesOf =
  (letters: string) =>
  async (after = "") =>
    pageOf([...letters].filter((letter) => letter > after).slice(0, 2), 2, String);

test("pages are read until there are enough rows", async () => {
  const cases: [list: string, wanted: number | undefined, rows: string, next?: string][] = [
    ["", undefined, ""],
    ["abcd", undefined, "abcd"],
    ["abcde", undefined, "abcde"],
    ["abcde", 0, "ab", "b"],
    ["abcde", 3, "abcd", "d"],
  ];
  for (const [list, wanted, rows, next] of cases)
    assert.deepEqual(await readPages(pagesOf(list), wanted), { rows: [...rows], next });
});
