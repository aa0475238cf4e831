import type { Occurrence } from "../sdk/types";
import { timeRange } from "../text/format";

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

export const formatOccurrence = ({ startsAt, endsAt }: Occurrence) => timeRange(startsAt, endsAt);
