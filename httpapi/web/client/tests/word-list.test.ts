import assert from "node:assert/strict";
import { test } from "node:test";
import { formatList, parseList } from "../safety/word-list";

test("a list is read in the forms in which people paste it", () => {
  for (const typed of [
    "oak, red elm",
    "oak; red elm;",
    '{"words": [{"word": "oak", "level": 1}, "red elm"]}',
    "\ufeffoak\tred elm\t\t\r\n",
    '"oak", "red elm"',
    '"oak" "red elm"',
    "['oak',\n 'red elm',\n];",
    '["o\\u0061k","red elm"]',
    "„oak“, “red elm”",
    "- oak\n- red elm\n- oak",
    "1. oak\n2) red elm",
  ]) {
    assert.deepEqual(parseList(typed), ["oak", "red elm"], typed);
  }
  assert.deepEqual(parseList(`*cat*, 'tis, don't, "a, b", 6" nail, [x]`), [
    "*cat*",
    "'tis",
    "don't",
    "a, b",
    '6" nail',
    "[x]",
  ]);
});

test("stored entries survive editing", () => {
  const signs = [...`a"',;\\[]-1. „“`];
  let seed = 1;
  const draw = (n: number) => {
    seed = (seed * 48271) % 2147483647;
    return seed % n;
  };
  const entry = () =>
    Array.from({ length: 1 + draw(6) }, () => signs[draw(signs.length)])
      .join("")
      .trim();
  for (let i = 0; i < 2000; i++) {
    const entries = [...new Set([entry(), entry(), entry()])].filter(Boolean);
    assert.deepEqual(parseList(formatList(entries)), entries);
  }
});
