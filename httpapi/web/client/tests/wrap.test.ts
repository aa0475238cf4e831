import assert from "node:assert/strict";
import { test } from "node:test";
import { wrapSelection } from "../composer/wrap";
import { plainSpan } from "../state/draft-span";

test("marks go inside the spaces and block markers of a selection", () => {
  for (const [before, after] of Object.entries({
    "[oak ]tree": "**[oak]** tree",
    "an[ oak\n]": "an **[oak]**\n",
    "[- oak\n\n> elm]": "- **[oak**\n\n> **elm]**",
    "1 [- 2]": "1 **[- 2]**",
    "a[ ]": "a **[]**",
    "an **[oak]**": "an [oak]",
    "[a **b** c]": "a [b] c",
    "***[oak]***": "*[oak]*",
    "[]": "**[]**",
  })) {
    const text = before.replace(/[[\]]/g, "");
    const { spans, selection } = wrapSelection(
      [plainSpan(text)],
      text,
      before.indexOf("["),
      before.indexOf("]") - 1,
      "**",
    );
    const wrapped = spans.map((span) => span.text).join("");
    assert.equal(
      `${wrapped.slice(0, selection[0])}[${wrapped.slice(...selection)}]${wrapped.slice(selection[1])}`,
      after,
    );
  }
});
