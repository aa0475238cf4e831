import { maxStartEvents } from "../sdk/limits";
import type { Channel, EventSummary, ScheduledEvent } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { crowdDelay, permissionsIn } from "./community-permission";
import { preferencesIn } from "./community-preference";
import { hasInitialData, onInitialData } from "./initial-data";
import { resource } from "./loader";

// What the first screen knows of scheduled events. The rest is in event-detail.ts, which loads on demand.

type Summary = Pick<ScheduledEvent, keyof EventSummary & keyof ScheduledEvent>;

const summaries = resource<readonly Summary[]>({
  subject: "events",
  enabled: hasInitialData,
  load: (communityId) => read("scheduledEvent.list", { communityId }),
});

/** The open events of a community that the user can see. */
export const eventsIn = (communityId: string) => summaries.at(communityId);

/** The open events that were created after the newest one that the user has seen, on any device. */
export function unreadEventsIn(communityId: string) {
  const seenAt = preferencesIn(communityId)?.eventsSeenAt ?? "";
  return (eventsIn(communityId).value ?? []).filter(({ createdAt }) => createdAt > seenAt);
}

export async function markEventsSeen(communityId: string) {
  const times = unreadEventsIn(communityId).map(({ createdAt }) => createdAt);
  const eventsSeenAt = times.sort().at(-1);
  if (eventsSeenAt) await command("preference.update", { id: communityId, eventsSeenAt });
}

export const isOpenEvent = ({ status }: Summary) => status === "scheduled" || status === "active";

/** Calls back when the user may have gained sight of events. The server reports only their channel or community. */
export function onEventsRevealed(reload: (communityId: string) => void) {
  const waiting = new Set<string>();
  const reloadSoon = ({ channel: { type, communityId } }: { channel: Channel }) => {
    if (type !== "VOICE" || waiting.has(communityId)) return;
    waiting.add(communityId);
    setTimeout(() => waiting.delete(communityId) && reload(communityId), crowdDelay(communityId));
  };
  on("channelCreated", reloadSoon);
  on("channelUpdated", ({ channel }) => {
    if (!permissionsIn(channel.communityId).peek()?.channels.get(channel.id)?.view) reloadSoon({ channel });
  });
  on("memberAddedToCommunity", ({ communityId }) => reload(communityId));
}

function replace({ id, communityId }: ScheduledEvent, next: Summary[]) {
  eventsIn(communityId).change((all) => [...all.filter((other) => other.id !== id), ...next.filter(isOpenEvent)]);
}

onInitialData(({ communities }) => {
  const isComplete = communities.flatMap(({ events = [] }) => events).length < maxStartEvents;
  if (isComplete) for (const { id, events = [] } of communities) eventsIn(id).fill(events);
});
on("scheduledEventCreated", (event) => replace(event, [event]));
on("scheduledEventUpdated", (event) => replace(event, [event]));
on("scheduledEventDeleted", (event) => replace(event, []));
on("channelDeleted", ({ communityId, channelId }) =>
  eventsIn(communityId).change((all) => all.filter((event) => event.channelId !== channelId)),
);
onEventsRevealed((communityId) => eventsIn(communityId).invalidate());
