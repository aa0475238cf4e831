import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { checkSources, recordSources } from "../../text/check/sources.mjs";
import { withFolder } from "./folder.mjs";

test("the translations of a changed text are named until it's recorded again", () => {
  const files = {
    "en/client/chat.json": { limit: "Up to 20", same: "Same" },
    "de/client/chat.json": { limit: "Bis zu 20", same: "Gleich" },
    "fr/client/chat.json": { same: "Pareil" },
  };
  withFolder(files, (root) => {
    recordSources(root);
    writeFileSync(join(root, "en/client/chat.json"), JSON.stringify({ limit: "Up to 50", same: "Same", added: "New" }));
    assert.deepEqual(checkSources(root), [
      "en/client/chat.json: limit: This text has changed. Update or delete it in de, then run make translated.",
      "en/client/chat.json: added: This text is new. Run make translated.",
    ]);
    recordSources(root);
    assert.deepEqual(checkSources(root), []);
  });
});
