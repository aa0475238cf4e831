import { maxReminderDays } from "../sdk/limits";
import { inputValueOf } from "../text/format";

const minute = 60_000;
const later = (now: Date, minutes: number) => new Date(now.getTime() + minutes * minute);
const morning = (now: Date, days: number) => new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, 9);

export const presets = {
  in20Minutes: (now: Date) => later(now, 20),
  in1Hour: (now: Date) => later(now, 60),
  in3Hours: (now: Date) => later(now, 180),
  tomorrow: (now: Date) => morning(now, 1),
  nextMonday: (now: Date) => morning(now, (8 - now.getDay()) % 7 || 7),
};

/** Why the value of such an input can't be the time of a reminder. A time that exists twice means the first. */
export function problemOf(value: string, now: Date) {
  const time = new Date(value);
  if (time <= now) return "past";
  if (!(time <= later(now, maxReminderDays * 24 * 60))) return "tooFar";
  return inputValueOf(time) === value ? undefined : "skipped";
}
