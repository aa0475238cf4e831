import { connectionState } from "../wire/connection";
import { phase } from "./me";
import { lastChannelIn, lastCommunity, parse, type Route, route } from "./route";
import { prefetchTimeline } from "./timeline";

/** The pointer or the focus must rest on a link for this time, in ms, so that passing over a list loads nothing. */
const restTime = 120;

/** Loads the conversation that a route will most likely open. */
function prefetch(place: Route) {
  if (place.at === "home") prefetch({ at: "community", communityId: lastCommunity() ?? "" });
  if (place.at === "group" && !place.messageId) prefetchTimeline({ kind: "group", id: place.groupId });
  if (place.at !== "community" || place.messageId || place.events) return;
  const id = place.channelId ?? lastChannelIn(place.communityId);
  if (id) prefetchTimeline({ kind: "channel", id }, place.communityId);
}

/** Loads conversations before they open: that of the first screen, and those whose links the user points at. */
export function prefetchConversations() {
  if (phase.peek() === "in") prefetch(route.peek());
  let timer = 0;
  let pointedAt: HTMLAnchorElement | null = null;
  const follow = ({ target }: Event) => {
    const link = (target as Element).closest?.("a");
    if (link === pointedAt) return;
    pointedAt = link;
    clearTimeout(timer);
    if (link?.origin !== location.origin || !/^\/(c|dm)\//.test(link.pathname)) return;
    timer = setTimeout(() => connectionState.peek() === "online" && prefetch(parse(link.pathname)), restTime);
  };
  document.addEventListener("pointerover", follow);
  document.addEventListener("focusin", follow);
}
