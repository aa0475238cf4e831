import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { botLocales } from "../command/locale";
import { findPrefix } from "../composer/completion";
import { emoji, findEmoji } from "../emoji/data";
import { initials } from "../parts/tile";
import { isNamed } from "../people/named";
import { loader } from "../state/loader";
import { fold, placesOf, rankByName, wordsOf } from "../state/match";
import { loadTexts } from "../text";

async function setBrowserLanguage(tag: string) {
  Object.assign(navigator, { languages: [tag] });
  await loadTexts();
}

test("completion begins at full-width signs, and after text without spaces", () => {
  const rows: [typed: string, prefix?: string][] = [
    ["hi @Jo Ma", "@Jo Ma"],
    ["こんにちは＠山", "@山"],
    ["你好@be", "@be"],
    ["请看＃公告", "#公告"],
    ["@नमस्", "@नमस्"],
    ["#🤣┃me", "#🤣┃me"],
    [":猫", ":猫"],
    ["はい\u3000：ねこ", ":ねこ"],
    ["注意：猫"],
    ["（注）：猫"],
    ["状态:ok"],
    ["josé@ex"],
    ["#\ufe0f\u20e3"],
    [":D"],
  ];
  for (const [typed, prefix] of rows) {
    const found = findPrefix(typed);
    assert.equal(found && found.sign + found.word, prefix, typed);
  }
});

test("names and words are found without accents, and inside text without spaces", () => {
  const names = ["山田太郎", "김철수", "mêmes", "Łódź"];
  for (const [typed, name] of Object.entries({ 太郎: "山田太郎", 철수: "김철수", ｍｅｍ: "mêmes", odz: undefined })) {
    assert.equal(rankByName(typed, names, (one) => [one])[0]?.candidate, name, typed);
  }
  assert.ok(isNamed(names, "lodz"));
  assert.deepEqual(placesOf("明日東京で", ["東京"]), [[2, 4]]);
});

test("equal letters fold alike", () => {
  const rows = {
    げーむ: "ゲーム",
    ぱん: "ﾊﾟﾝ",
    فاطمه: "فاطمة",
    علی: "علي",
    محمد: "محـــمد",
    οδος: "ΟΔΟΣ",
    hamrun: "Ħamrun",
  };
  for (const [typed, name] of Object.entries(rows)) assert.equal(fold(typed), fold(name), typed);
  assert.ok(fold("パン") !== fold("ハン"));
});

test("a search result marks the form that it has", () => {
  const rows: [query: string, text: string, marked?: string][] = [
    ["ошибка", "нашёл ошибку тут", "ошибку"],
    ["configuração", "as configurações", "configurações"],
    ["الكتاب", "هذا كتاب", "كتاب"],
    ["げーむ", "新しいｹﾞｰﾑだ", "ｹﾞｰﾑ"],
    ["planning", "planning a planet", "planning"],
    ["bugs", "a bus and a bug", "bug"],
    ["vote", "voting ends", "voting"],
    ["saved", "save it", "save"],
    ["l’eau", "les eaux", "eau"],
    ["12345", "رقم ١٢٣٤٥", "١٢٣٤٥"],
    ["there", "the end"],
  ];
  for (const [query, text, marked] of rows) {
    const found = placesOf(text, wordsOf(query)).map(([from, to]) => text.slice(from, to));
    assert.deepEqual(found, marked ? [marked] : [], query);
  }
});

test("emoji are found as people type their names", async () => {
  loader.resync();
  for (const [tag, queries] of Object.entries({
    en: { heart: "❤", tada: "🎉", pinata: "🪅" },
    fr: { etoile: "⭐", Étoile: "⭐", coeur: "❤", thinking: "🤔" },
    ru: { елка: "🎄" },
    ja: { ねこ: "🐱", ﾈｺ: "🐱", はーと: "❤", パン: "🍞", ｔａｄａ: "🎉" },
  })) {
    await setBrowserLanguage(tag);
    await emoji.reload();
    for (const [query, want] of Object.entries(queries)) {
      const found = findEmoji(query, 3).map(({ char }) => char.replace("\ufe0f", ""));
      assert.ok(found.includes(want), `${query} finds ${found}`);
    }
  }
});

test("Arabic initials don't join", () => {
  assert.deepEqual(["Heron & Hull", "نادي كتاب", "نادي"].map(initials), ["HH", "ن\u200cك", "ن"]);
});

test("bots get the closest of Discord's locales", async () => {
  // The result is cached until the language changes, so the rows alternate.
  for (const [tag, want] of Object.entries({
    "es-MX": "es-419",
    "fr-CA": "fr",
    "es-ES": "es-ES",
    "en-GB": "en-GB",
    es: "es-ES",
  })) {
    await setBrowserLanguage(tag);
    assert.equal(botLocales()[0], want, tag);
  }
});
