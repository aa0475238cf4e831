import { useEffect } from "preact/hooks";
import { channelOf } from "../state/channel";
import { nameOfGroup } from "../state/group";
import { instance } from "../state/me";
import { route } from "../state/route";
import { unreadInInbox } from "../state/saved";
import { text } from "../text";
import { setAppBadge } from "../wire/secure";

/**
 * Sets the title of the page to the open conversation. The title and the icon of the installed app show unread
 * notifications.
 */
export function useTitle() {
  const unread = unreadInInbox.value;
  const title = [placeName(), instance.value?.name].filter(Boolean).join(" · ");
  useEffect(() => {
    if (title) document.title = unread > 0 ? `(${unread}) ${title}` : title;
  }, [title, unread]);
  useEffect(() => setAppBadge(unread), [unread]);
}

function placeName(): string | undefined {
  const currentRoute = route.value;
  if (currentRoute.at === "community" && currentRoute.channelId) return channelOf(currentRoute.channelId)?.name;
  if ("events" in currentRoute) return text.event.events;
  if (currentRoute.at === "group") return nameOfGroup(currentRoute.groupId);
  if (currentRoute.at === "page" && currentRoute.page === "inbox") return text.notice.inbox;
  if (currentRoute.at === "page" && currentRoute.page === "saved") return text.saved.title;
  return undefined;
}
