import { quantity, unitList } from "../text/format";

const format = (value: number, unit: "second" | "minute" | "hour") => quantity(value, unit, { unitDisplay: "short" });

/** Formats an estimate in seconds: "40 sec", "12 min", "2 hr, 10 min". */
export function roughly(seconds: number): string {
  if (seconds < 60) return format(10 * Math.max(1, Math.ceil(seconds / 10)), "second");
  const minutes = Math.ceil(seconds / 60);
  if (minutes < 60) return format(minutes, "minute");
  const hours = format(Math.floor(minutes / 60), "hour");
  return minutes % 60 ? unitList([hours, format(minutes % 60, "minute")]) : hours;
}
