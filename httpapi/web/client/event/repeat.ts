import type { Repeat } from "../sdk/types";
import { text } from "../text";
import { dateTime, list, weekdayName } from "../text/format";
import { asUtc } from "./time";

const workdays = [0, 1, 2, 3, 4];
const dayKeys = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;
const weeks = ["first", "second", "third", "fourth", "fifth"] as const;
const weekMs = 7 * 86_400_000;

/** The protocol counts weekdays from Monday. */
const weekdayOf = (date: Date) => (date.getUTCDay() + 6) % 7;

/** Puts a rule into words. `start` is the local time of one of its dates. */
export function describeRepeat(repeat: Repeat | undefined, start: string): string {
  if (!repeat) return text.event.never;
  const { frequency, interval = 1, weekdays, week } = repeat;
  const date = asUtc(start);
  const days = weekdays?.toSorted() ?? [weekdayOf(date)];
  const names = list(days.map(weekdayName));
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
export function repeatChoices(start: string, chosen?: string): Record<string, Repeat | undefined> {
  const date = asUtc(start);
  const weekdays = [weekdayOf(date)];
  const isInLastWeek = new Date(date.getTime() + weekMs).getUTCMonth() !== date.getUTCMonth();
  return {
    never: undefined,
    daily: { frequency: "daily" },
    workdays: { frequency: "daily", weekdays: workdays },
    weekly: { frequency: "weekly" },
    biweekly: { frequency: "weekly", interval: 2 },
    sameDate: { frequency: "monthly" },
    sameWeek: { frequency: "monthly", weekdays, week: Math.ceil(date.getUTCDate() / 7) },
    ...((isInLastWeek || chosen === "lastWeek") && { lastWeek: { frequency: "monthly", weekdays, week: -1 } }),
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
  Object.entries(repeatChoices(start)).find(([, choice]) => meaningOf(choice, start) === meaningOf(repeat, start))?.[0];
