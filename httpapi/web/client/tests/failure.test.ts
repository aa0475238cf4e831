import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { refusedFieldsOf } from "../parts/validity";
import { failureFrom, offline } from "../sdk/failure";
import { loadTexts } from "../text";
import { explain, explainFacts } from "../text/failure";

async function setLanguage(name: string) {
  Object.defineProperty(globalThis, "navigator", { value: { languages: [name] }, configurable: true });
  await loadTexts();
}

const refusal = (status: number, body: object) =>
  failureFrom(new Response(JSON.stringify({ message: "The server's own sentence", ...body }), { status }));

test("a failure is explained by its reason, a broken rule or its kind, and never in the server's words", async () => {
  const tooLong = { brokenRules: [{ field: "name", rule: "maxLength", limit: 100 }] };
  for (const [status, body, english, german] of [
    [
      409,
      { errorCode: "CHANNEL_NAME_TAKEN" },
      "A channel with this name already exists. It may be archived. Choose another name or category.",
      "So heißt schon ein anderer Kanal, vielleicht im Archiv. Wähle einen anderen Namen oder eine andere Kategorie.",
    ],
    [
      413,
      { errorCode: "FILE_TOO_LARGE", details: { maxBytes: 25 << 20 } },
      "This file is too large. The limit is 25 MB.",
      "Diese Datei ist zu groß. Erlaubt sind 25 MB.",
    ],
    [
      400,
      { errorCode: "VALIDATION_FAILED", details: tooLong },
      "Use at most 100 characters.",
      "Nimm höchstens 100 Zeichen.",
    ],
    [503, { errorCode: "DEADLINE_EXCEEDED" }, "Can't reach the server.", "Der Server antwortet nicht."],
    [403, { errorCode: "OF_A_NEWER_SERVER" }, "You don't have permission to do that.", "Das darfst du nicht."],
    [409, {}, "Something went wrong.", "Das hat nicht geklappt."], // a proxy
  ] as const) {
    const failure = await refusal(status, body);
    await setLanguage("en-US");
    assert.equal(explain(failure), english);
    await setLanguage("de-DE");
    assert.equal(explain(failure), german);
    assert.equal(explainFacts(JSON.parse(JSON.stringify(failure.facts))), german); // as after a reload
  }
});

test("the last admin is told the names of the communities", async () => {
  await setLanguage("en-US");
  const failure = await refusal(409, { errorCode: "LAST_ADMIN", details: { communities: ["Heron", "Hull"] } });
  assert.ok(explain(failure).startsWith("This account is the only admin of Heron and Hull. "));
});

test("a lost connection is explained by its kind", async () => {
  await setLanguage("de-DE");
  const fromProxy = await failureFrom(new Response("<h1>Bad Gateway</h1>", { status: 502 }));
  const stopping = await refusal(503, { errorCode: "SHUTTING_DOWN" });
  const explained = [offline(), fromProxy, stopping].map(explain);
  assert.deepEqual(explained, ["Du bist offline.", "Der Server antwortet nicht.", "Der Server antwortet nicht."]);
});

test("each field of a form gets the first rule that it breaks", async () => {
  await setLanguage("de-DE");
  const brokenRules = [
    { field: "password", rule: "minLength", limit: 8 },
    { field: "password", rule: "isString" },
    { field: "days", rule: "min" },
    { field: "timeZone", rule: "isTimeZone" },
  ];
  assert.deepEqual(refusedFieldsOf(await refusal(400, { details: { brokenRules } })), {
    password: "Nimm mindestens 8 Zeichen.",
    days: "Mindestens 0.",
    timeZone: "Dieser Wert ist nicht gültig.",
  });
});
