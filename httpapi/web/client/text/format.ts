import { signal } from "@preact/signals";
import { language } from ".";

/** The browser's first locale, such as "fr-FR". It decides how times and numbers are written. */
function region(): string {
  try {
    return new Intl.Locale(navigator.languages[0] ?? language, { numberingSystem: "latn" }).toString();
  } catch {
    return language; // some systems report names such as "en-US@posix"
  }
}

/** Finds a locale with the words of the client's language, and the clock and the order of dates of the region. */
function localeFor(name: string): string {
  if (name.startsWith(language)) return name;
  const regional = new Intl.DateTimeFormat(name, { day: "numeric", month: "numeric", hour: "numeric" });
  const isDayFirst = regional.formatToParts().find(({ type }) => type === "day" || type === "month")?.type === "day";
  const clock = regional.resolvedOptions().hour12 ? "h12" : "h23";
  return `${language === "en" && isDayFirst ? "en-GB" : language}-u-hc-${clock}`;
}

const locales = new Map<string, string>();

/** The locale for everything that contains words, such as the names of months and units. */
export function locale(): string {
  const key = `${language} ${navigator.languages[0]}`;
  const known = locales.get(key) ?? localeFor(region());
  locales.set(key, known);
  return known;
}

const formats = new Map<string, Intl.DateTimeFormat>();

function format(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  // A format keeps the time zone in which it was created, but a laptop travels with the page open.
  const key = JSON.stringify([options, locale(), new Date().getTimezoneOffset()]);
  const known = formats.get(key) ?? new Intl.DateTimeFormat(locale(), options);
  formats.set(key, known);
  return known;
}

/** Midnight of an earlier day in the user's time zone: 1 is yesterday. */
export const startOfDay = (daysAgo: number, now = new Date()) =>
  new Date(now.getFullYear(), now.getMonth(), now.getDate() - daysAgo);

/** Formats a time as "08:05". */
export const clock = (time: string) => format({ hour: "2-digit", minute: "2-digit" }).format(new Date(time));

/** Formats a date as "Saturday, 14 March", with the year if it is not the current one. */
export function day(time: string): string {
  const date = new Date(time);
  const year = date.getFullYear() === new Date().getFullYear() ? undefined : "numeric";
  return format({ weekday: "long", day: "numeric", month: "long", year }).format(date);
}

/** Names a day of the week. 0 is Monday, on which the year 2024 began. */
export const weekdayName = (weekday: number) => format({ weekday: "long" }).format(new Date(2024, 0, 1 + weekday, 12));

/** Formats a date as "14 Mar 2026". */
export const date = (time: string) => format({ dateStyle: "medium" }).format(new Date(time));

/** Formats a time as short as possible: "08:05" today, "Fri" in the last days, else "2 Mar" or "2 Mar 2024". */
export function brief(time: string): string {
  const [date, now] = [new Date(time), new Date()];
  if (date.toDateString() === now.toDateString()) return clock(time);
  if (now.getTime() - date.getTime() < 6 * 86_400_000) return format({ weekday: "short" }).format(date);
  const year = date.getFullYear() === now.getFullYear() ? undefined : "numeric";
  return format({ day: "numeric", month: "short", year }).format(date);
}

/** Formats a time as "14 Mar 2026, 08:05". */
export const moment = (time: string) => format({ dateStyle: "medium", timeStyle: "short" }).format(new Date(time));

/** The units of `ago`, in seconds. */
const units: [Intl.RelativeTimeFormatUnit, number][] = [
  ["year", 31_536_000],
  ["month", 2_592_000],
  ["day", 86_400],
  ["hour", 3600],
  ["minute", 60],
];

/** Changes every minute, so that components which have called `ago` are rendered again. */
const minute = signal(0, {
  watched() {
    minuteTimer = setInterval(() => minute.value++, 60_000);
  },
  unwatched: () => clearInterval(minuteTimer),
});
let minuteTimer = 0;

/** Formats a time as "2 min ago". Components that call this are rendered again every minute. */
export function ago(time: string): string {
  minute.value; // subscribes the component
  const seconds = (Date.parse(time) - Date.now()) / 1000;
  const [unit, size] = units.find(([, size]) => Math.abs(seconds) >= size) ?? ["second", Number.POSITIVE_INFINITY]; // "now"
  return new Intl.RelativeTimeFormat(locale(), { style: "short", numeric: "auto" }).format(
    Math.round(seconds / size),
    unit,
  );
}

export const number = (value: number) => new Intl.NumberFormat(region()).format(value);

// Sizes count in steps of 1024, like the server's limits and errors.
export const megabyte = 1024 ** 2;
export const gigabyte = 1024 ** 3;

/** Formats a size as "1.8 MB". */
export function bytes(size: number): string {
  const names = ["byte", "kilobyte", "megabyte", "gigabyte", "terabyte"];
  let step = 0;
  for (; size >= 1024 && step < names.length - 1; step++) size /= 1024;
  const digits = step > 0 && size < 10 ? 1 : 0;
  return new Intl.NumberFormat(locale(), {
    style: "unit",
    unit: names[step],
    unitDisplay: step > 0 ? "short" : "long",
    maximumFractionDigits: digits,
  }).format(size);
}

/** Formats a share from 0 to 1 as "38 %". */
export const percent = (share: number) => new Intl.NumberFormat(region(), { style: "percent" }).format(share);

/** Joins names as "Bea, Oskar and Wes". */
export const list = (names: string[]) => new Intl.ListFormat(locale()).format(names);

/** Formats 23 seconds as "0:23". */
export const formatSeconds = (seconds: number) =>
  `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")}`;
