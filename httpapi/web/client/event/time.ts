import type { Occurrence } from "../sdk/types";
import { dateTime, timeRange } from "../text/format";

// A local time, such as "2027-03-28T20:00", is what the clocks of a time zone show. Only the server turns one into an
// instant.

export const ownTimeZone = () => new Intl.DateTimeFormat().resolvedOptions().timeZone;

export const zoneName = (zone: string) => zone.replaceAll("_", " ");

/** A date whose UTC fields are those of a local time. */
export const asUtc = (localTime: string) => new Date(`${localTime.slice(0, 16)}Z`);

/** False while a field is being typed into. */
export const isComplete = (localTime: string) => !Number.isNaN(asUtc(localTime).getTime());

export const dayMs = 86_400_000;

/** The date of a local time, such as "2027-03-28". */
export const dateOf = (localTime: string) => localTime.slice(0, 10);

const midnightOf = (date: string) => asUtc(`${dateOf(date)}T00:00`);

export const addDays = (date: string, days: number) =>
  dateOf(new Date(midnightOf(date).getTime() + days * dayMs).toISOString());

export const daysBetween = (from: string, to: string) =>
  (midnightOf(to).getTime() - midnightOf(from).getTime()) / dayMs;

export const formatDate = (date: string) => dateTime(midnightOf(date), { dateStyle: "medium", timeZone: "UTC" });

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
