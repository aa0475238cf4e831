import { useEffect } from "preact/hooks";
import { markEventsSeen, unreadEventsIn } from "../state/event";
import { isAttentive } from "../state/unread";

/** Marks a community's events as read while the page shows all the unread ones: in the list, or as the open event. */
export function useMarkSeen(communityId: string, openId?: string) {
  const unread = unreadEventsIn(communityId);
  const showsAll = !openId || unread.every(({ id }) => id === openId);
  const seen = showsAll && isAttentive.value && unread.map(({ id }) => id).join();
  useEffect(() => {
    if (seen) markEventsSeen(communityId).catch(() => undefined); // they stay unread
  }, [communityId, seen]);
}
