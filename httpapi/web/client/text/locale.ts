import { isVariantOf, parseTag } from "./match";

/** Times, numbers and counters stand side by side, so all have the digits 0 to 9. Date fields are Gregorian. */
const everywhere = { numberingSystem: "latn", calendar: "gregory" };

/**
 * The browser's locale, if it is a variant of the language. Otherwise it decides only the clock, and the order of
 * English dates: its separators would mislead, as in "20.001 members".
 */
function combine(language: string, browserTag: string): string {
  const own = new Intl.Locale(language);
  const browser = parseTag(browserTag) ?? own;
  if (isVariantOf(browser.baseName, language)) return new Intl.Locale(browser, everywhere).toString();
  const regional = new Intl.DateTimeFormat(browser, { day: "numeric", month: "numeric", hour: "numeric" });
  const isDayFirst = regional.formatToParts().find(({ type }) => type === "day" || type === "month")?.type === "day";
  const twelveHours = own.language === "ja" ? "h11" : "h12"; // noon is 午後0:00
  const hourCycle = regional.resolvedOptions().hour12 ? twelveHours : "h23";
  return new Intl.Locale(language === "en" && isDayFirst ? "en-GB" : own, { ...everywhere, hourCycle }).toString();
}

const locales = new Map<string, string>();

/** The locale in which this browser writes the times and numbers of a language. */
export function localeOf(language: string): string {
  const browserTag = navigator.languages[0] ?? language;
  return cached(locales, `${language} ${browserTag}`, () => combine(language, browserTag));
}

// Creating a format takes much longer than using it.
const numberFormats = new Map<string, Intl.NumberFormat>();
const dateFormats = new Map<string, Intl.DateTimeFormat>();

export function numberFormat(language: string, options?: Intl.NumberFormatOptions): Intl.NumberFormat {
  const locale = localeOf(language);
  const key = options ? JSON.stringify([locale, options]) : locale;
  return cached(numberFormats, key, () => new Intl.NumberFormat(locale, options));
}

/** `hasClock` adds the time of day as `timeStyle` writes it, which Intl can't combine with single fields of a date. */
export type DateOptions = Omit<Intl.DateTimeFormatOptions, "hour" | "minute" | "second"> & { hasClock?: boolean };

export function dateFormat(language: string, options: DateOptions): Intl.DateTimeFormat {
  const locale = localeOf(language);
  // A format keeps the time zone in which it was created, but a laptop travels with the page open.
  const key = JSON.stringify([locale, options, new Date().getTimezoneOffset()]);
  const create = () => new Intl.DateTimeFormat(locale, { ...options, ...(options.hasClock && clockFields(locale)) });
  return cached(dateFormats, key, create);
}

function clockFields(locale: string): Intl.DateTimeFormatOptions {
  const oneOClock = new Intl.DateTimeFormat(locale, { timeStyle: "short", timeZone: "UTC" }).format(3_600_000);
  return { hour: oneOClock.includes("01") ? "2-digit" : "numeric", minute: "2-digit" };
}

function cached<T>(cache: Map<string, T>, key: string, create: () => T): T {
  const value = cache.get(key) ?? create();
  cache.set(key, value);
  return value;
}
