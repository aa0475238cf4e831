import { useEffect, useState } from "preact/hooks";
import type { ScheduledEvent } from "../sdk/types";
import { longestTimer } from "../state/timeout";

/** As early as the server's reminder, which leads members to the event. */
const leadMs = 15 * 60_000;

/** Whether an event in a voice channel is about to begin or overdue, and waits for an organizer to start it. */
export function useIsDue({ status, channelId, current }: ScheduledEvent): boolean {
  const dueAt = Date.parse(current.startsAt) - leadMs;
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    if (now >= dueAt) return undefined;
    const timer = setTimeout(() => setNow(Date.now()), Math.min(longestTimer, dueAt - Date.now()));
    return () => clearTimeout(timer);
  }, [dueAt, now]);
  return status === "scheduled" && !!channelId && now >= dueAt;
}
