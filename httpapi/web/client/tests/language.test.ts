import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { type Catalog, compile } from "../text/compile";
import { matchingTags } from "../text/match";
import { plain, rich } from "../text/rich";

const textOf = (template: Catalog, language: string) =>
  compile(template, {
    language,
    direction: language === "ar" ? "rtl" : "ltr",
    formatNumber: (value) => value.toLocaleString(language),
  }) as (values: unknown) => string;

test("a tag matches by region, then by script", () => {
  const offered = ["en", "es-419", "es", "fi", "pt-BR", "pt-PT", "sr-Latn", "zh-Hans", "zh-Hant"];
  for (const [wanted, best] of Object.entries({
    "pt-PT": "pt-PT",
    pt_br: "pt-BR",
    pt: "pt-BR",
    "zh-CN": "zh-Hans",
    "zh-HK": "zh-Hant",
    "es-419": "es-419",
    "es-GQ": "es",
    "en-US@posix": "en",
    fil: undefined,
    "sr-Cyrl": undefined,
    "": undefined,
  })) {
    assert.equal(matchingTags(wanted, offered)[0], best, wanted);
  }
});

test("plurals follow CLDR", () => {
  const forms = { one: "one", two: "two", few: "few", many: "many", other: "other" };
  const chosen = (template: Catalog, language: string) =>
    [0, 1, 2, 5, 11, 21, 22].map(textOf(template, language)).join(" ");
  assert.equal(chosen([forms], "ru"), "many one few many many one few");
  assert.equal(chosen([forms], "fr"), "one one other other other other other");
  assert.equal(chosen([{ ...forms, zero: "zero" }], "ar"), "zero one two few many many many");
  assert.equal(chosen([{ ...forms, zero: "zero" }], "ja"), "zero other other other other other other");
  assert.equal(chosen([forms, "en"], "ru"), "other one other other other other other");
});

test("numbers are formatted, and names of the other direction are isolated", () => {
  const template: Catalog = [{ other: "{{name}}: {{count}}" }];
  assert.equal(textOf(template, "de")({ name: "2026", count: 1200 }), "2026: 1.200");
  assert.equal(textOf(template, "en")({ name: "نور", count: 3 }), "\u2068نور\u2069: 3");
  assert.equal(textOf([{ other: "إلى {{name}}" }], "ar")("Bea!"), "إلى \u2068Bea!\u2069");
});

test("an English fallback keeps its period in Arabic", () => {
  assert.deepEqual(textOf({ a: "Try again.", b: "Save", c: "افتح Rookery." }, "ar"), {
    a: "Try again.\u200e",
    b: "Save",
    c: "افتح Rookery.",
  });
});

test("values stay text", async () => {
  const value = fc
    .array(fc.constantFrom("{{a}}", "{{b}}", "$&", "<b>", "نور", "0", " "))
    .map((parts) => parts.join(""));
  const write = textOf([{ other: "{{b}}|{{a}}" }], "en");
  await fc.assert(
    fc.property(value, value, (a, b) => plain(write({ a, b })) === `${b}|${a}`),
    { seed: 1 },
  );
});

test("elements stand where the language has them", () => {
  const [a, b] = [{ type: "a" }, { type: "b" }];
  const write = textOf([{ other: "<i>{{b}} 0 {{a}}" }], "en");
  assert.deepEqual(
    rich((slot) => write({ a: slot(a), b: slot(b) })),
    ["<i>", b, " 0 ", a, ""],
  );
});
