import type { Interest, ScheduledEvent, ShownEvent } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { isOpenEvent, onEventsRevealed } from "./event";
import { resource } from "./loader";
import { pathOf } from "./route";

// The server doesn't report the interest of others, so these values load again when they are shown again.

const lists = resource<readonly ShownEvent[]>({
  subject: "events",
  maxAge: 0,
  load: async (communityId) => inOrder(await read("scheduledEvent.list", { communityId })),
});

/** By "<community> <event>". */
const details = resource<ShownEvent | null>({
  subject: "events",
  maxAge: 60_000,
  maxKeys: 200,
  load(key) {
    const [communityId = "", eventId = ""] = key.split(" ");
    return read("scheduledEvent.get", { communityId, eventId });
  },
});

/** The open events of a community: the running ones, and then the earliest first. */
export const eventListOf = (communityId: string) => lists.at(communityId);

/** An event with its upcoming dates; null once it is deleted or hidden. */
export const eventOf = (communityId: string, eventId: string) => details.at(`${communityId} ${eventId}`);

/** The fields that name an event in a request. */
export const eventFields = ({ communityId, id }: ScheduledEvent) => ({ communityId, eventId: id });

export async function setInterest(event: ScheduledEvent, isInterested: boolean) {
  applyInterest(await command("scheduledEvent.setInterest", { ...eventFields(event), isInterested }));
}

export const setStatus = (event: ScheduledEvent, status: ScheduledEvent["status"]) =>
  command("scheduledEvent.update", { ...eventFields(event), status });

export function reloadEvent({ communityId, id }: ScheduledEvent) {
  lists.find(communityId)?.invalidate();
  details.find(`${communityId} ${id}`)?.invalidate();
}

const sortKey = ({ status, current }: ShownEvent) => (status === "active" ? 0 : Date.parse(current.startsAt));
const inOrder = (events: ShownEvent[]) => events.filter(isOpenEvent).sort((a, b) => sortKey(a) - sortKey(b));

const detailsIn = (communityId: string) =>
  [...details.all()].flatMap(([key, source]) => (key.startsWith(communityId) ? source : []));

/** Replaces each loaded event of a community by what the function returns; null removes it. */
function changeEvents(communityId: string, next: (event: ShownEvent) => ShownEvent | null) {
  lists.find(communityId)?.change((all) => inOrder(all.flatMap((event) => next(event) ?? [])));
  for (const source of detailsIn(communityId)) source.change((event) => event && next(event));
}

function applyInterest({ communityId, eventId, isInterested, interested }: Interest) {
  changeEvents(communityId, (event) => (event.id === eventId ? { ...event, isInterested, interested } : event));
}

/** An update has neither the user's interest nor the upcoming dates. They load only where the page needs them. */
function applyUpdate(update: ScheduledEvent) {
  const { id, communityId } = update;
  changeEvents(communityId, (event) =>
    event.id === id ? { ...update, isInterested: event.isInterested, upcoming: event.upcoming } : event,
  );
  const list = lists.find(communityId);
  if (isOpenEvent(update) && !list?.peek()?.some((event) => event.id === id)) list?.invalidate();
  const source = details.find(`${communityId} ${id}`);
  const showsDates = update.schedule.repeat && location.pathname.startsWith(pathOf.event(communityId, id));
  if (showsDates || !source?.peek()) source?.invalidate();
}

on("scheduledEventCreated", applyUpdate);
on("scheduledEventUpdated", applyUpdate);
on("scheduledEventInterest", applyInterest);
on("scheduledEventDeleted", ({ communityId, id }) =>
  changeEvents(communityId, (event) => (event.id === id ? null : event)),
);
on("channelDeleted", ({ communityId, channelId }) =>
  changeEvents(communityId, (event) => (event.channelId === channelId ? null : event)),
);
onEventsRevealed((communityId) => {
  lists.find(communityId)?.invalidate();
  for (const source of detailsIn(communityId)) if (!source.peek()) source.invalidate();
});
