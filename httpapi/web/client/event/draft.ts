import type { Picture } from "../parts/picture";
import type { ScheduledEvent } from "../sdk/types";
import { choiceOf, repeatChoices } from "./repeat";
import { localTimeOf, ownTimeZone, type Period, startingAt } from "./time";

/** What the form of an event contains. */
export interface Draft extends Period {
  name: string;
  description: string;
  /** Empty for an event at a location. */
  channelId: string;
  location: string;
  timeZone: string;
  /** A key of `repeatChoices`, or `keptRepeat`. */
  repeat: string;
  cover: Picture;
}

/** Stands for an event's rule if the form has no such choice. */
export const keptRepeat = "kept";

/** A new event starts at the last full hour within this time, in ms. */
const leadTime = 90 * 60_000;

export function newDraft(channelId = ""): Draft {
  const timeZone = ownTimeZone();
  const start = localTimeOf(Date.now() + leadTime, timeZone).replace(/\d\d$/, "00");
  return { name: "", description: "", channelId, location: "", timeZone, start, end: "", repeat: "never", cover: null };
}

/** A repeating event shows its next date instead of its first. */
export function draftOf(event: ScheduledEvent): Draft {
  const { name, description, channelId, location = "", coverId, schedule, current, exceptions } = event;
  const { timeZone, start, end = "" } = schedule;
  const postponed = exceptions?.find(
    (date) => !date.isCanceled && date.originalStart < current.originalStart && date.startsAt > current.startsAt,
  );
  // The time of day comes from the schedule, because a clock change can have moved that of the next date.
  const next = localTimeOf((postponed ?? current).originalStart, timeZone).slice(0, 10) + start.slice(10, 16);
  const repeat = choiceOf(schedule.repeat, next) ?? keptRepeat;
  return {
    name,
    description,
    channelId: channelId ?? "",
    location,
    timeZone,
    ...startingAt({ start, end }, next),
    repeat,
    cover: coverId,
  };
}

/** The fields of a request, except for the cover. */
export function requestOf(
  { name, description, channelId, location, timeZone, start, end, repeat }: Draft,
  event?: ScheduledEvent,
) {
  const rule = repeat === keptRepeat ? event?.schedule.repeat : repeatChoices(start, repeat)[repeat];
  return {
    name,
    description,
    ...(channelId ? { channelId } : { location }),
    schedule: { timeZone, start, end, repeat: rule },
  };
}

/** Only what the user has changed, so that saving keeps moved dates and the edits of others. */
export function changesOf(draft: Draft, event: ScheduledEvent): Partial<ReturnType<typeof requestOf>> {
  const before: Record<string, unknown> = requestOf(draftOf(event), event);
  const fields = Object.entries(requestOf(draft, event));
  return Object.fromEntries(fields.filter(([field, value]) => JSON.stringify(value) !== JSON.stringify(before[field])));
}
