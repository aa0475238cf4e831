import type { Repeat } from "../sdk/types";
import { text } from "../text";
import { dateTime, list, weekdayName } from "../text/format";
import { addDays, asUtc, dayMs, daysBetween, type Period } from "./time";

const workdays = [0, 1, 2, 3, 4];
const dayKeys = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;
const weeks = ["first", "second", "third", "fourth", "fifth"] as const;

/** The protocol counts weekdays from Monday. */
export const weekdayOf = (date: Date) => (date.getUTCDay() + 6) % 7;

const weekOf = (date: Date) => Math.ceil(date.getUTCDate() / 7);
const isInLastWeek = (date: Date) => new Date(date.getTime() + 7 * dayMs).getUTCMonth() !== date.getUTCMonth();

/** Whether the form offers several weekdays for a key of `repeatChoices`. */
export const hasWeekdays = (choice: string) => choice === "weekly" || choice === "biweekly";

/** Puts a rule into words. `start` is the local time of one of its dates. */
export function describeRepeat(repeat: Repeat | undefined, start: string): string {
  if (!repeat) return text.event.never;
  const { frequency, interval = 1, weekdays, week } = repeat;
  const date = asUtc(start);
  const days = weekdays?.toSorted() ?? [weekdayOf(date)];
  const names = list(days.map((day) => weekdayName(day)));
  if (frequency === "yearly") {
    const day = dateTime(date, { month: "long", day: "numeric", timeZone: "UTC" });
    return interval === 1 ? text.event.every.yearly(day) : text.event.everyFew.yearly({ count: interval, date: day });
  }
  if (frequency === "monthly" && week) {
    const ofWeek = text.event.nthWeekday[weeks[week - 1] ?? "last"]; // the ordinal agrees with the day's gender
    const day = list(dayKeys.filter((_, weekday) => days.includes(weekday)).map((key) => ofWeek[key]));
    return interval === 1
      ? text.event.every.monthlyByWeek(day)
      : text.event.everyFew.monthlyByWeek({ count: interval, nthWeekday: day });
  }
  if (frequency === "monthly") {
    const day = date.getUTCDate();
    return interval === 1
      ? text.event.every.monthlyByDate(day)
      : text.event.everyFew.monthlyByDate({ count: interval, day });
  }
  if (interval === 1 && days.join() === workdays.join()) return text.event.workdays;
  if (weekdays || frequency === "weekly")
    return interval === 1
      ? text.event.every.weekly(names)
      : text.event.everyFew.weekly({ count: interval, weekdays: names });
  return interval === 1 ? text.event.every.daily : text.event.everyFew.daily(interval);
}

/** The rules that the form offers for a start. A key keeps its meaning when the start changes. */
export function repeatChoices(
  start: string,
  chosen?: string,
  chosenDays: number[] = [],
): Record<string, Repeat | undefined> {
  const date = asUtc(start);
  const weekdays = [weekdayOf(date)];
  const days = [...new Set([...weekdays, ...chosenDays])].sort(); // the start is always one of the dates
  const weekly: Repeat = { frequency: "weekly", ...(days.length > 1 && { weekdays: days }) };
  return {
    never: undefined,
    daily: { frequency: "daily" },
    workdays: { frequency: "daily", weekdays: workdays },
    weekly,
    biweekly: { ...weekly, interval: 2 },
    sameDate: { frequency: "monthly" },
    sameWeek: { frequency: "monthly", weekdays, week: weekOf(date) },
    ...((isInLastWeek(date) || chosen === "lastWeek") && { lastWeek: { frequency: "monthly", weekdays, week: -1 } }),
    yearly: { frequency: "yearly" },
  };
}

/** The same for rules that mean the same. Their words can't tell: a translation may use one text for two rules. */
function meaningOf(repeat: Repeat | undefined, start: string): string {
  if (!repeat) return "";
  const { frequency, interval = 1, weekdays, week } = repeat;
  const days = weekdays?.toSorted() ?? [weekdayOf(asUtc(start))];
  return [frequency === "daily" && weekdays ? "weekly" : frequency, interval, week ?? 0, days].join();
}

/** The key of the choice that means the same as a rule. Bots and imports also bring rules that have none. */
export const choiceOf = (repeat: Repeat | undefined, start: string) =>
  Object.entries(repeatChoices(start, undefined, repeat?.weekdays)).find(
    ([, choice]) => meaningOf(choice, start) === meaningOf(repeat, start),
  )?.[0];

/** The fewest days from one date of a rule to the next. */
function shortestGap({ frequency, interval, weekdays, week }: Repeat): number {
  const days = [...new Set(week ? [] : weekdays)].sort();
  const [first] = days;
  const periods = interval || 1;
  if (first === undefined) return periods * { daily: 1, weekly: 7, monthly: 28, yearly: 365 }[frequency];
  return Math.min(...days.map((day, i) => (days[i + 1] ?? first + 7 * periods) - day));
}

/** Whether a date would last beyond the start of the next. */
export const overlaps = ({ start, end }: Period, repeat: Repeat | undefined) =>
  !!repeat && asUtc(end).getTime() - asUtc(start).getTime() > shortestGap(repeat) * dayMs;

/** The rule for a start that another time zone has put on the day before or after. */
export function shiftRepeat(repeat: Repeat, oldStart: string, start: string): Repeat {
  const days = daysBetween(oldStart, start);
  if (days === 0) return repeat;
  const { weekdays, week, lastDate } = repeat;
  const date = asUtc(start);
  return {
    ...repeat,
    ...(weekdays && { weekdays: weekdays.map((day) => (day + days + 7) % 7).sort() }),
    ...(week && { week: (week < 0 && isInLastWeek(date)) || weekOf(date) > 4 ? -1 : weekOf(date) }),
    ...(lastDate && { lastDate: addDays(lastDate, days) }),
  };
}
