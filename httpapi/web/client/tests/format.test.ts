import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import { sizeStyles } from "../attachment/size";
import { isLocalLink } from "../parts/local-link";
import { language, languageKey, loadTexts } from "../text";
import { clock, date, number, startOfDay } from "../text/format";
import { remember } from "../wire/memory";

const { env } = (globalThis as unknown as { process: { env: { TZ?: string } } }).process;
const evening = "2025-03-14T20:45:00Z";
const plainSpaces = (formatted: string) => formatted.replace(/\s/g, " ");

async function useBrowser(languages: string[], setting?: string) {
  Object.defineProperty(globalThis, "navigator", { value: { languages }, configurable: true });
  remember(languageKey, setting);
  await loadTexts();
}

test("formats follow the browser's region, and words the client's language", async () => {
  env.TZ = "UTC";
  const cases: [string[], string | undefined, string[]][] = [
    [["en-US"], undefined, ["en", "08:45 PM", "Mar 14, 2025", "20,001"]],
    [["en-GB"], undefined, ["en", "20:45", "14 Mar 2025", "20,001"]],
    [["fr-FR", "en-US"], undefined, ["en", "20:45", "14 Mar 2025", "20 001"]],
    [["pl"], undefined, ["en", "20:45", "14 Mar 2025", "20 001"]],
    [["ja"], undefined, ["en", "20:45", "Mar 14, 2025", "20,001"]],
    [["de-DE"], undefined, ["de", "20:45", "14.03.2025", "20.001"]],
    [["de-DE"], "en", ["en", "20:45", "14 Mar 2025", "20.001"]],
    [["en-GB"], "de", ["de", "20:45", "14.03.2025", "20,001"]],
    [["en-US@posix"], "no such language", ["en", "08:45 PM", "Mar 14, 2025", "20,001"]],
  ];
  for (const [languages, setting, want] of cases) {
    await useBrowser(languages, setting);
    const got = [language, clock(evening), date(evening), number(20_001)].map(plainSpaces);
    assert.deepEqual(got, want, `${languages} ${setting}`);
  }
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
