import assert from "node:assert/strict";
import { test } from "node:test";
import { parseFrame } from "../sdk/ditto";

test("a ditto gets the fields of the object before it", () => {
  const inner = [
    { a: 1, b: null },
    { a: 2, b: null },
  ];
  assert.deepEqual(
    parseFrame('{"ok":[{"n":1,"inner":[{"a":1,"b":null},{"^":1,"a":2}]},{"^":1,"n":2},{"^":1},{"n":3},null]}'),
    { ok: [{ n: 1, inner }, { n: 2, inner }, { n: 2, inner }, { n: 3 }, null] },
  );
});
