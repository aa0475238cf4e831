import type { Picture } from "../parts/picture";
import type { Repeat, Schedule, ScheduledEvent } from "../sdk/types";
import { choiceOf, hasWeekdays, repeatChoices, shiftRepeat } from "./repeat";
import { addDays, asUtc, dateOf, localTimeOf, ownTimeZone, type Period, startingAt } from "./time";

/** The fields of the form that make up a schedule. */
interface Timing extends Period {
  timeZone: string;
  /** A key of `repeatChoices`, or `keptRepeat`. */
  repeat: string;
  /** What `keptRepeat` stands for. */
  keptRule?: Repeat;
  /** Of a weekly rule, besides the start's. Empty if it has only one, which then follows the start. */
  weekdays: number[];
  /** Empty for a series without an end. */
  lastDate: string;
}

/** What the form of an event contains. */
export interface Draft extends Timing {
  name: string;
  description: string;
  /** Empty for an event at a location. */
  channelId: string;
  location: string;
  cover: Picture;
}

/** Stands for an event's rule if the form has no such choice. */
export const keptRepeat = "kept";

/** A new event starts at the last full hour within this time, in ms. */
const leadTime = 90 * 60_000;

export function newDraft(channelId = ""): Draft {
  const timeZone = ownTimeZone();
  const start = localTimeOf(Date.now() + leadTime, timeZone).replace(/\d\d$/, "00");
  return { name: "", description: "", channelId, location: "", cover: null, ...timingOf({ timeZone, start }) };
}

function timingOf({ timeZone, start, end = "", repeat: rule }: Schedule): Timing {
  const repeat = choiceOf(rule, start) ?? keptRepeat;
  const days = rule?.weekdays ?? [];
  return {
    timeZone,
    start,
    end,
    repeat,
    keptRule: repeat === keptRepeat ? rule : undefined,
    weekdays: hasWeekdays(repeat) && days.length > 1 ? days : [],
    lastDate: rule?.lastDate ?? "",
  };
}

export function scheduleOf({ timeZone, start, end, repeat, keptRule, weekdays, lastDate }: Timing): Schedule {
  const rule = repeat === keptRepeat ? keptRule : repeatChoices(start, repeat, weekdays)[repeat];
  return { timeZone, start, end, repeat: rule && { ...rule, lastDate: lastDate || undefined } };
}

/** An event's schedule from its next date on. */
function remainingSchedule({ schedule, current, exceptions }: ScheduledEvent): Schedule {
  const { timeZone, start, end = "" } = schedule;
  const postponed = exceptions?.find(
    (date) => !date.isCanceled && date.originalStart < current.originalStart && date.startsAt > current.startsAt,
  );
  // The time of day comes from the schedule, because a clock change can have moved that of the next date.
  const next = dateOf(localTimeOf((postponed ?? current).originalStart, timeZone)) + start.slice(10, 16);
  return { ...schedule, ...startingAt({ start, end }, next) };
}

/** A repeating event shows its next date instead of its first. */
export function draftOf(event: ScheduledEvent): Draft {
  const { name, description, channelId, location = "", coverId } = event;
  return {
    name,
    description,
    channelId: channelId ?? "",
    location,
    cover: coverId,
    ...timingOf(remainingSchedule(event)),
  };
}

function fromUtc({ start, end, repeat }: Schedule, timeZone: string): Timing {
  const local = (time: string) => localTimeOf(asUtc(time).getTime(), timeZone);
  return timingOf({
    timeZone,
    start: local(start),
    end: end && local(end),
    repeat: repeat && shiftRepeat(repeat, start, local(start)),
  });
}

/**
 * Imports and bots bring events in UTC. Such an event keeps its moment in another zone, unless the user has changed its
 * times. Any other keeps the times that were entered.
 */
export function inTimeZone(draft: Draft, timeZone: string, event?: ScheduledEvent): Draft {
  if (event?.schedule.timeZone !== "UTC") return { ...draft, timeZone };
  const schedule = remainingSchedule(event);
  const shown = fromUtc(schedule, draft.timeZone);
  if (shown.start !== draft.start || shown.end !== draft.end) return { ...draft, timeZone };
  const converted = fromUtc(schedule, timeZone);
  const hasOwnRule = JSON.stringify(scheduleOf(shown)) !== JSON.stringify(scheduleOf(draft));
  return { ...draft, ...(hasOwnRule ? { timeZone, start: converted.start, end: converted.end } : converted) };
}

/** Whether a zone puts a series from UTC on another day, where no rule has the same dates: day 1 becomes day 31 or 30. */
export function mayLoseDates(draft: Draft, event?: ScheduledEvent): boolean {
  if (event?.schedule.timeZone !== "UTC" || event.schedule.repeat?.frequency !== "monthly") return false;
  const schedule = remainingSchedule(event);
  const { start } = fromUtc(schedule, draft.timeZone);
  const days = [start, schedule.start].map((time) => asUtc(time).getUTCDate());
  return days[0] !== days[1] && (!!schedule.repeat?.week || Math.max(...days) > 28);
}

/** Corrects an end that was meant as the end of the whole series. Equal times of day give no length. */
export function endAsLastDate({ start, end }: Period): Pick<Draft, "end" | "lastDate"> {
  const [from, to] = [start.slice(10), end.slice(10)];
  const nights = to < from ? 1 : 0;
  return { end: from === to ? "" : addDays(start, nights) + to, lastDate: addDays(end, -nights) };
}

/** The fields of a request, except for the cover. */
export function requestOf(draft: Draft) {
  const { name, description, channelId, location } = draft;
  return { name, description, ...(channelId ? { channelId } : { location }), schedule: scheduleOf(draft) };
}

/** Only what the user has changed, so that saving keeps moved dates and the edits of others. */
export function changesOf(draft: Draft, event: ScheduledEvent): Partial<ReturnType<typeof requestOf>> {
  const before: Record<string, unknown> = requestOf(draftOf(event));
  const fields = Object.entries(requestOf(draft));
  return Object.fromEntries(fields.filter(([field, value]) => JSON.stringify(value) !== JSON.stringify(before[field])));
}
