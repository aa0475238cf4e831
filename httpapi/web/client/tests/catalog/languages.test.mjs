import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { checkLanguages } from "../../text/check/languages.mjs";
import { withFolder } from "./folder.mjs";

const description = { name: "Name", machineTranslated: false };

/** @type {(tag: string, english: object, translated: string | object, more?: object) => ReturnType<typeof checkLanguages>} */
const check = (tag, english, translated, more) =>
  withFolder(
    {
      "en/language.json": description,
      "en/client/chat.json": english,
      [`${tag}/language.json`]: description,
      [`${tag}/client/chat.json`]: translated,
      ...more,
    },
    checkLanguages,
  );

/** @type {(problems: string[], beginning?: string) => void} */
function expectProblem(problems, beginning) {
  const got = problems.map((problem) => problem.slice(0, beginning?.length));
  assert.deepEqual(got, beginning ? [beginning] : []);
}

const n = "{{count}}";
const plain = { a: "A" };
const named = { a: "Hi {{name}}" };
const plural = { a_one: "One", a_other: n };
const withZero = { ...plural, a_zero: "None" };
const russian = { a_one: n, a_few: n, a_many: n, a_other: n };

/** @type {[tag: string, english: object, translated: string | object, problem?: string][]} */
const texts = [
  ["de", plain, '\ufeff{\r\n"a": "B"\r\n}\r\n'],
  ["de", plain, '{"a": "B",}', "This isn't valid JSON"],
  ["fr", plain, Uint8Array.of(0xe9), "Save the file as UTF-8"],
  ["fr", plain, [], "The file must contain a JSON object"],
  ["fr", plain, '{"a": "{{b}}", "\\u0061" : ""}', "a: This key appears twice"],
  ["fr", { g: plain }, '{"g": {"a": "<b>"}, "g": {}}', "g: This key appears twice"],
  ["fr", { g: plain }, '{"g": {"a": "B", "a": "C"}}', "g.a: This key appears twice"],
  ["fr", { g: named, a: "A" }, { g: { a: '{{name}}", "a": \\' }, a: "a" }],
  ["fr", plain, { a: " " }, "a: This text is blank"],
  ["th", { a: ", " }, { a: " " }],
  ["fr", plain, { a: ["B"] }, "a: Arrays"],
  ["fr", plain, { a: null }, "a: A text must be a string"],
  ["fr", { g: plain }, { "g.a": "B" }, "g.a: A key can't contain a dot"],
  ["fr", { g: plain }, { g: "B" }, "g: English has no such text"],
  ["fr", plain, { constructor: "B" }, "constructor: English has no such text"],
  ["de", plain, {}, "a: This text is missing"],
  ["en", {}, { a: "" }, "a: This text is missing"],
  ["fr", named, { a: "{{name}}, {{name}}" }],
  ["fr", named, plain, "a: The placeholder {{name}} is missing"],
  ["fr", plain, named, "a: The English text has no placeholder {{name}}"],
  ["fr", named, { a: "{name}" }, "a: A placeholder is malformed"],
  ["fr", named, { a: "{{ name }}" }, "a: A placeholder is malformed"],
  ["fr", named, { a: "{{name}}}" }, "a: A placeholder is malformed"],
  ["fr", plain, { a: "$t(b)" }, "a: A placeholder is malformed"],
  ["en", {}, { a: "{{size, number}}" }, "a: A placeholder is malformed"],
  ["ru", plural, russian],
  ["ru", plural, { a_one: "", a_few: "", a_many: "", a_other: "" }],
  ["ru", plural, { ...russian, a_few: "" }, "a_few: This plural form is missing"],
  ["en", {}, { a_other: n }, "a_one: This plural form is missing"],
  ["ja", plural, plural, "a_one: The language has no such plural form"],
  ["ja", plural, { a: n }, "a: This text is a plural"],
  ["ja", plain, { a_other: "B" }, "a_other: This text has no plural forms"],
  ["de", plural, withZero],
  ["de", withZero, plural],
  ["pl", plural, { a_one: n, a_few: n, a_many: n }],
  ["cs", plural, { ...plural, a_few: n }],
  ["fr", plural, { a_one: n, a_many: n }, "a_other: This plural form is missing"],
  ["ru", withZero, russian],
  ["ar", plural, { ...russian, a_zero: "B", a_one: "B", a_two: "B" }],
  ["ar", plural, { ...russian, a_two: "B" }, "a_zero: This plural form is missing"],
  ["ru", plural, { ...russian, a_one: "B" }, `a_one: The placeholder ${n} is missing`],
  ["fr", plural, { ...plural, a_many: n }, `a_one: The placeholder ${n} is missing`],
  ["es", plural, { ...plural, a_many: "B" }, `a_many: The placeholder ${n} is missing`],
  ["lv", plural, { ...withZero, a_one: n }, `a_zero: The placeholder ${n} is missing`],
  ["ru", { a_one: "File", a_other: "Files" }, { ...russian, a_one: "B" }],
  ["de", { a_one: "{{name}}", a_other: n }, plural, "a_one: The placeholder {{name}} is missing"],
  ["fr", plain, { a: "<img src=x>" }, "a: Remove <img src=x>"],
  ["fr", { a: "Type <name>" }, { a: "<name>, 1 < 2 > 0" }],
  ["fr", plain, { a: "\0" }, "a: Remove the control character U+0000"],
  ["ar", plain, { a: "\u202eB" }, "a: Remove the control character U+202E"],
  ["ar", plain, { a: "\u200f\u2066B\u2069" }],
  ["fr", plain, { a: "B\nC" }, "a: Remove the line break"],
  ["fr", { a: "A\nB" }, { a: "B\nC" }],
];

for (const [tag, english, translated, problem] of texts) {
  test(`${tag} ${JSON.stringify(translated)}: ${problem ?? "valid"}`, () =>
    expectProblem(check(tag, english, translated).problems, problem && `${tag}/client/chat.json: ${problem}`));
}

/** @type {[tag: string, files: object, problem?: string][]} */
const folders = [
  ["zh-Hans", { "doc.go": "", "zh-Hans/.DS_Store": "" }],
  ["pt_br", {}, "pt_br: Rename the folder to pt-BR"],
  ["iw", {}, "iw: Rename the folder to he"],
  ["french", {}, "french: Name the folder"],
  ["fr copy", {}, "fr copy: Name the folder"],
  ["fr", { "es/client/chat.json": plain }],
  ["fr", { "fr/language.json": { ...description, name: " " } }, "fr/language.json: name:"],
  ["fr", { "fr/language.json": { name: "Français" } }, "fr/language.json: machineTranslated:"],
  ["fr", { "fr/language.json": { ...description, dir: "ltr" } }, "fr/language.json: dir:"],
  ["fr", { "fr/server/chat.json": plain }, "fr/server/chat.json: English has no such file"],
  ["de", { "en/server/email.json": plain }, "de/server/email.json: a: This text is missing"],
  ["de", { "en/client/chat.json": "{" }, "en/client/chat.json: This isn't valid JSON"],
];

for (const [tag, files, problem] of folders) {
  test(problem ?? `${tag} is valid`, () => expectProblem(check(tag, plain, plain, files).problems, problem));
}

test("missing texts are counted, and a plural is one text", () => {
  const got = check("fr", { ...plural, b: "B", c: "C" }, { b: "", c: "D" }, { "en/server/email.json": plain });
  assert.deepEqual(got, { problems: [], missing: { en: 0, fr: 3 } });
});

test("any JSON without the placeholder is refused in its own file", async () => {
  const isRefused = fc.property(fc.jsonValue(), (a) => {
    const { problems } = check("de", named, { a });
    return problems.length > 0 && problems.every((problem) => problem.startsWith("de/client/chat.json: a"));
  });
  await fc.assert(isRefused, { seed: 1 });
});
