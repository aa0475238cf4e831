import { quantity } from "./format";

const units = [
  ["week", 604_800],
  ["day", 86_400],
  ["hour", 3600],
  ["minute", 60],
] as const;

/** Formats seconds in the largest unit that needs no fraction: "10 minutes", "1 hour", "30 days". */
export function formatDuration(seconds: number): string {
  const [unit, size] = units.find(([, size]) => seconds >= size && seconds % size === 0) ?? ["second", 1];
  return quantity(seconds / size, unit);
}

/** Formats the seconds that someone must wait. A long wait is rounded up to minutes. */
export const formatWait = (seconds: number) => formatDuration(seconds > 90 ? Math.ceil(seconds / 60) * 60 : seconds);
