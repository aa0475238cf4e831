import { quantity } from "../text/format";

/** 0.25 ms, 38 ms, 1.5 s */
export function duration(ms: number): string {
  const [value, unit] = ms < 1000 ? [ms, "millisecond"] : [ms / 1000, "second"];
  return quantity(value, unit, { unitDisplay: "short", maximumSignificantDigits: 2 });
}

/** The time that a share of all durations does not exceed. Beyond the last range only its beginning is known. */
export const atMost = (ms: number, bounds: number[]) =>
  Number.isFinite(ms) ? duration(ms) : `> ${duration(bounds.at(-1) ?? 0)}`;
