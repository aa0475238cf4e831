import { useEffect } from "preact/hooks";
import { unreadEventsIn } from "../state/event";
import { isAttentive } from "../state/unread";
import { command } from "../wire/connection";

/** Marks a community's events as read while the page shows all the unread ones: in the list, or as the open event. */
export function useMarkSeen(communityId: string, openId?: string) {
  const unread = unreadEventsIn(communityId);
  const showsAll = !openId || unread.every(({ id }) => id === openId);
  const times = unread.map(({ createdAt }) => createdAt);
  const eventsSeenAt = showsAll && isAttentive.value && times.sort().at(-1);
  useEffect(() => {
    if (!eventsSeenAt) return;
    command("preference.update", { id: communityId, eventsSeenAt }).catch(() => undefined); // they stay unread
  }, [communityId, eventsSeenAt]);
}
