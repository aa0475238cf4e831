import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import { sizeStyles } from "../attachment/size";
import { periodOf } from "../find/typed-filters";
import { isLocalLink } from "../parts/local-link";
import { language, languageKey, loadTexts } from "../text";
import { asciiDigits } from "../text/digits";
import { clock, date, decimalSeparator, moment, number, startOfDay, timeRange, wallClock, when } from "../text/format";
import { dateFormat, numberFormat } from "../text/locale";
import { remember } from "../wire/memory";

const { env } = (globalThis as unknown as { process: { env: { TZ?: string } } }).process;
const evening = "2025-03-14T20:45:00Z";
const plainSpaces = (formatted: string) => formatted.replace(/\s/g, " ");

async function useBrowser(languages: string[], setting?: string) {
  Object.defineProperty(globalThis, "navigator", { value: { languages }, configurable: true });
  remember(languageKey, setting);
  await loadTexts();
}

test("the clock follows the browser's region, and words and separators the client's language", async () => {
  env.TZ = "UTC";
  const cases: [string[], string | undefined, string[]][] = [
    [["en-US"], undefined, ["en", "8:45 PM", "Mar 14, 2025", "20,001"]],
    [["en-GB"], undefined, ["en", "20:45", "14 Mar 2025", "20,001"]],
    [["fr-FR", "en-US"], "en", ["en", "20:45", "14 Mar 2025", "20,001"]],
    [["pl"], "en", ["en", "20:45", "14 Mar 2025", "20,001"]],
    [["ja"], "en", ["en", "20:45", "Mar 14, 2025", "20,001"]],
    [["de-DE"], undefined, ["de", "20:45", "14.03.2025", "20.001"]],
    [["de-DE"], "en", ["en", "20:45", "14 Mar 2025", "20,001"]],
    [["en-GB"], "de", ["de", "20:45", "14.03.2025", "20.001"]],
    [["en-US@posix"], "no such language", ["en", "8:45 PM", "Mar 14, 2025", "20,001"]],
  ];
  for (const [languages, setting, want] of cases) {
    await useBrowser(languages, setting);
    const got = [language, clock(evening), date(evening), number(20_001)].map(plainSpaces);
    assert.deepEqual(got, want, `${languages} ${setting}`);
  }
});

test("every language has the digits 0 to 9, the Gregorian calendar and its own script", async () => {
  env.TZ = "UTC";
  for (const [tag, browser, ...want] of [
    ["zh-Hans", "zh-CN", "20:45", "2025年3月", "周五", "20,001.5"],
    ["zh-Hans", "zh-TW", "下午8:45", "2025年3月", "周五", "20,001.5"],
    ["zh-Hant", "zh-CN", "20:45", "2025年3月", "週五", "20,001.5"],
    ["pt-BR", "pt", "20:45", "março de 2025", "sex.", "20.001,5"],
    ["pt-BR", "en-US", "8:45 PM", "março de 2025", "sex.", "20.001,5"],
    ["ar", "ar-EG", "8:45 م", "مارس 2025", "الجمعة", "20,001.5"],
    ["ar", "ar-SA", "8:45 م", "مارس 2025", "الجمعة", "20,001.5"],
    ["ar", "de", "20:45", "مارس 2025", "الجمعة", "20,001.5"],
    ["en", "th-TH", "20:45", "March 2025", "Fri", "20,001.5"],
    ["en", "en-US-u-ca-hebrew-hc-h23", "20:45", "March 2025", "Fri", "20,001.5"],
    ["fi", "fil", "8.45 ip.", "maaliskuu 2025", "pe", "20 001,5"],
  ] as const) {
    await useBrowser([browser], "en");
    const styles = [{ timeStyle: "short" }, { year: "numeric", month: "long" }, { weekday: "short" }] as const;
    const got = styles.map((style) => dateFormat(tag, style).format(new Date(evening)));
    assert.deepEqual([...got, numberFormat(tag).format(20_001.5)].map(plainSpaces), want);
  }
});

test("a time of day has one format wherever it stands", async () => {
  env.TZ = "Asia/Tokyo";
  const morning = new Date(startOfDay(2).setHours(6, 35)).toISOString();
  for (const [tag, browser, want] of [
    ["en", "en-US", "6:35 AM"],
    ["en", "en-GB", "06:35"],
    ["en", "ja", "06:35"],
    ["de", "de-AT", "06:35"],
    ["de", "en-US", "6:35 AM"],
  ] as const) {
    await useBrowser([browser], tag);
    for (const got of [clock(morning), moment(morning), when(morning), timeRange(morning), wallClock("6:35")])
      assert.equal(/\d+:\d+( AM)?/.exec(plainSpaces(got))?.[0], want, `${tag} in ${browser}: ${got}`);
  }
});

test("the Japanese 12-hour clock counts from 0", async () => {
  await useBrowser(["en-US"], "ja");
  assert.deepEqual(
    ["0:10", "12:10", "16:00"].map((time) => wallClock(time)),
    ["午前0:10", "午後0:10", "午後4:00"],
  );
});

test("the decimal separator is that of the numbers on the screen", async () => {
  for (const [tag, browser, want] of [
    ["en", "de-DE", "."],
    ["de", "en-US", ","],
    ["de", "de-CH", "."],
  ] as const) {
    await useBrowser([browser], tag);
    assert.equal(decimalSeparator(), want, `${tag} in ${browser}`);
  }
});

test("the digits of other keyboards become ASCII", () => {
  for (const [typed, want] of [
    ["٠١٢٣٤٥٦٧٨٩", "0123456789"],
    ["۰۱۲۳۴۵۶۷۸۹", "0123456789"],
    ["١٢٫٥", "12.5"],
    ["－１２．５", "-12.5"],
    ["ａｂ１\u3000２", "ab1 2"],
    ["10²", "10²"],
  ] as const)
    assert.equal(asciiDigits(typed), want);
});

test("times follow a change of the time zone", async () => {
  await useBrowser(["en-GB"]);
  for (const [zone, want] of [
    ["UTC", "20:45"],
    ["Asia/Tokyo", "05:45"],
  ]) {
    env.TZ = zone;
    assert.equal(clock(evening), want);
  }
});

test("yesterday begins at midnight, also after a day of 23 hours", () => {
  env.TZ = "Europe/Berlin";
  assert.equal(startOfDay(1, new Date("2025-03-31T00:30+02:00")).toISOString(), "2025-03-29T23:00:00.000Z");
});

test("the room for a picture has its shape, and does not enlarge it", () => {
  const cases: [number | null, number | null, string, number][] = [
    [900, 30, "440 / 40", 440],
    [30, 900, "40 / 360", 40],
    [1600, 900, "440 / 248", 440],
    [100, 50, "100 / 50", 100],
    [1, 1, "40 / 40", 40],
    [null, null, "440 / 293", 440],
  ];
  for (const [width, height, aspectRatio, shownWidth] of cases)
    assert.deepEqual(sizeStyles({ width, height }, 3 / 2), { aspectRatio, width: `min(${shownWidth}px, 100%)` });
});

test("links to a loopback address are local", () => {
  for (const host of ["127.0.0.1:3000", "localhost", "chat.localhost:80", "[::1]:3000", "0.0.0.0:3000"])
    assert.equal(isLocalLink(`http://${host}/join/x`), true, host);
  for (const host of ["192.168.1.5:3000", "localhost.example.org", "127.0.0.1.example.org", "example.org/localhost"])
    assert.equal(isLocalLink(`https://${host}/join/x`), false, host);
});

test("search filters know today and yesterday in the user's language", async () => {
  const cases = [
    ["de", "Gestern", 13],
    ["fr", "aujourd'hui", 14],
    ["ar", "امس", 13],
    ["ja", "yesterday", 13],
  ] as const;
  for (const [tag, word, day] of cases) {
    await useBrowser([tag]);
    assert.equal(periodOf(word, new Date(2025, 2, 14))?.start.getDate(), day, word);
  }
});
