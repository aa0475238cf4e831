import { locale } from "../text/format";
import type { Occurrence } from "../wire/types";

// A local time, such as "2027-03-28T20:00", is what the clocks of a time zone show. Only the server turns one into an
// instant.

export const ownTimeZone = () => new Intl.DateTimeFormat().resolvedOptions().timeZone;

export const zoneName = (zone: string) => zone.replaceAll("_", " ");

/** A date whose UTC fields are those of a local time. */
export const asUtc = (localTime: string) => new Date(`${localTime.slice(0, 16)}Z`);

export function localTimeOf(instant: string | number, timeZone: string): string {
  // Swedish writes dates as ISO 8601 does.
  return new Date(instant).toLocaleString("sv", { timeZone }).replace(" ", "T").slice(0, 16);
}

/** A start and an end in local time. Each is empty while its field is incomplete. */
export interface Period {
  start: string;
  end: string;
}

/** Moves a period, and keeps its length. */
export function startingAt({ start, end }: Period, newStart: string): Period {
  const newEnd = asUtc(end).getTime() + asUtc(newStart).getTime() - asUtc(start).getTime();
  return { start: newStart, end: Number.isNaN(newEnd) ? end : new Date(newEnd).toISOString().slice(0, 16) };
}

/** Formats a date of an event in the reader's time zone, as "Fri, Mar 26, 8:00 – 10:00 PM GMT+1". */
export function formatOccurrence({ startsAt, endsAt }: Occurrence): string {
  const start = new Date(startsAt);
  const format = new Intl.DateTimeFormat(locale(), {
    weekday: "short",
    year: start.getFullYear() === new Date().getFullYear() ? undefined : "numeric",
    month: "short",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: "short",
  });
  if (!endsAt) return format.format(start);
  const end = new Date(endsAt);
  // A range within one day names only one offset, even if the clocks change during it.
  if (start.getTimezoneOffset() !== end.getTimezoneOffset()) return `${format.format(start)} – ${format.format(end)}`;
  return format.formatRange(start, end);
}
