import { signal } from "@preact/signals";
import { language } from ".";
import { type DateOptions, dateFormat, localeOf, numberFormat } from "./locale";

const locale = () => localeOf(language);
const format = (options: DateOptions) => dateFormat(language, options);

const yearIfOther = (date: Date) => (date.getFullYear() === new Date().getFullYear() ? undefined : "numeric");

/** Midnight of an earlier day in the user's time zone: 1 is yesterday. */
export const startOfDay = (daysAgo: number, now = new Date()) =>
  new Date(now.getFullYear(), now.getMonth(), now.getDate() - daysAgo);

/** Formats a date or a time in a style that has no function of its own here. */
export const dateTime = (time: string | Date, options: DateOptions) => format(options).format(new Date(time));

/** Formats a time as "08:05" or "8:05 AM". */
export const clock = (time: string) => dateTime(time, { timeStyle: "short" });

/** Formats a time of day without a date, such as "22:00" or an imported "7:00", like `clock`. */
export const wallClock = (time: string | null) =>
  time ? dateTime(`2024-01-01T${time.padStart(5, "0")}Z`, { timeStyle: "short", timeZone: "UTC" }) : "";

/** Formats a date as "Saturday, 14 March", with the year if it is not the current one. */
export function day(time: string): string {
  const date = new Date(time);
  return format({ weekday: "long", day: "numeric", month: "long", year: yearIfOther(date) }).format(date);
}

/** Names a day of the week. 0 is Monday, on which the year 2024 began. */
export const weekdayName = (weekday: number, length: "long" | "short" = "long") =>
  format({ weekday: length }).format(new Date(2024, 0, 1 + weekday, 12));

/** Formats a date as "14 Mar 2026". */
export const date = (time: string) => format({ dateStyle: "medium" }).format(new Date(time));

function recent(time: string, inLastDays: DateOptions): string {
  const [date, now] = [new Date(time), new Date()];
  if (date.toDateString() === now.toDateString()) return clock(time);
  if (now.getTime() - date.getTime() < 6 * 86_400_000) return format(inLastDays).format(date);
  return format({ day: "numeric", month: "short", year: yearIfOther(date) }).format(date);
}

/** Formats a time as short as possible: "08:05" today, "Fri" in the last days, else "2 Mar" or "2 Mar 2024". */
export const brief = (time: string) => recent(time, { weekday: "short" });

/** Like `brief`, but "Fri 08:05" in the last days. */
export const when = (time: string) => recent(time, { weekday: "short", hasClock: true });

/** Formats a start and an end in the reader's time zone, as "Fri, Mar 26, 8:00 – 10:00 PM GMT+1". */
export function timeRange(startsAt: string, endsAt?: string | null): string {
  const start = new Date(startsAt);
  const year = yearIfOther(start);
  const full = format({
    weekday: "short",
    year,
    month: "short",
    day: "numeric",
    hasClock: true,
    timeZoneName: "short",
  });
  if (!endsAt) return full.format(start);
  const end = new Date(endsAt);
  // A range within one day names only one offset, even if the clocks change during it.
  if (start.getTimezoneOffset() !== end.getTimezoneOffset()) return `${full.format(start)} – ${full.format(end)}`;
  return full.formatRange(start, end);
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

export const number = (value: number) => numberFormat(language).format(value);

/** Formats a number with options, such as how to round it. */
export const decimal = (value: number, options: Intl.NumberFormatOptions) =>
  numberFormat(language, options).format(value);

export const decimalSeparator = () => number(0.5).charAt(1);

/** Formats a number with one of Intl's units, as "3 days". */
export const quantity = (value: number, unit: string, options?: Intl.NumberFormatOptions) =>
  decimal(value, { style: "unit", unit, unitDisplay: "long", ...options });

// Sizes count in steps of 1024, like the server's limits and errors.
export const megabyte = 1024 ** 2;
export const gigabyte = 1024 ** 3;

/** Formats a size as "1.8 MB". */
export function bytes(size: number): string {
  const names = ["byte", "kilobyte", "megabyte", "gigabyte", "terabyte"];
  let step = 0;
  for (; size >= 1024 && step < names.length - 1; step++) size /= 1024;
  const digits = step > 0 && size < 10 ? 1 : 0;
  return decimal(size, {
    style: "unit",
    unit: names[step],
    unitDisplay: step > 0 ? "short" : "long",
    maximumFractionDigits: digits,
  });
}

/** Formats a share from 0 to 1 as "38 %". */
export const percent = (share: number) => decimal(share, { style: "percent" });

/** Joins names as "Bea, Oskar and Wes". */
export const list = (names: string[]) => new Intl.ListFormat(locale()).format(names);

/** Joins the parts of one quantity as "2 hr, 10 min". */
export const unitList = (parts: string[]) =>
  new Intl.ListFormat(locale(), { type: "unit", style: "short" }).format(parts);

/** Formats 23 seconds as "0:23". */
export const formatSeconds = (seconds: number) =>
  `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")}`;

/** The value of a datetime-local input. */
export const inputValueOf = (time: Date) =>
  new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
