import { signal } from "@preact/signals";
import { recall, remember } from "../wire/memory";
import { type ReadingPosition, shownLists } from "./reading-position";

/** What the URL of the page names. */
export type Route =
  | { at: "home" }
  | { at: "community"; communityId: string; channelId?: string; messageId?: string; events?: { openId?: string } }
  | { at: "group"; groupId: string; messageId?: string }
  | { at: "join"; code: string }
  | { at: "login" }
  | { at: "reset" }
  | { at: "confirm-email" }
  | { at: "claim" }
  | { at: "discord"; id: string }
  | { at: "sso" | "app-login" }
  /** Pages that load when they are opened: /settings/profile, /instance/users, /c/<id>/settings/roles ... */
  | { at: "settings"; page: string }
  | { at: "instance"; page: string }
  | { at: "manage"; communityId: string; page: string; userId?: string }
  | { at: "page"; page: "inbox" | "saved" | "friends" | "clips" | "call" };

/** Our address of the conversation or message that a link of Semaphore Chat names. Other addresses stay as they are. */
export function ownAddress(address: URL): URL {
  const link = address.pathname + address.hash;
  const found = /^\/#\/(?:community\/([\w-]+)(?:\/channel\/([\w-]+))?|direct-messages(?:\/([\w-]+))?)/.exec(link);
  if (!found) return address;
  const parameter = (name: string) => link.match(`[?&]${name}=([\\w-]+)`)?.[1];
  const [, communityId, channelId = "", groupId = parameter("group")] = found;
  const conversation = communityId ? `/c/${communityId}/${channelId}` : groupId && `/dm/${groupId}`;
  const thread = parameter("thread");
  const message = parameter("highlight") ?? thread;
  const target = message ? (message === thread ? `?thread=${thread}` : `/${message}`) : "";
  return new URL(conversation ? conversation + target : "/", address);
}

function readLocation() {
  const given = new URL(location.href);
  const address = ownAddress(given);
  if (address !== given) history.replaceState(null, "", address);
  return parse(location.pathname + location.hash);
}

export const route = signal<Route>(readLocation());

/** The localStorage entry with the community that was open last. */
const lastCommunityKey = "community";
route.subscribe((currentRoute) => {
  if (currentRoute.at === "community") localStorage.setItem(lastCommunityKey, currentRoute.communityId);
});

/** The community that was open last, in any tab. */
export const lastCommunity = () => localStorage.getItem(lastCommunityKey) ?? undefined;

/** The channel that was open last in this tab, or else in any tab. */
export const lastChannelIn = (communityId: string) =>
  sessionStorage.getItem(`channel:${communityId}`) ?? recall(`channel:${communityId}`);

export function rememberChannel(communityId: string, channelId: string) {
  sessionStorage.setItem(`channel:${communityId}`, channelId);
  remember(`channel:${communityId}`, channelId);
}

/** Decodes a part of a path. If it is badly encoded, it is returned unchanged. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Finds out what a path names. In links from other clients, the path follows a "#". */
export function parse(address: string): Route {
  const [first = "", second = "", third = "", fourth, userId] = address
    .replace(/^\/?#|\?.*/g, "")
    .split("/")
    .filter(Boolean)
    .map(decode);
  switch (first) {
    case "join":
      return { at: "join", code: second.trim() };
    case "login":
      return { at: "login" };
    case "reset":
    case "confirm-email":
      return { at: first };
    case "claim":
      return { at: "claim" };
    case "discord":
      return { at: "discord", id: second };
    case "sso":
    case "app-login":
      return { at: first };
    case "desktop-login": // Semaphore Chat's link
      return { at: "app-login" };
    case "c":
      if (third === "settings") return { at: "manage", communityId: second, page: fourth ?? "overview", userId };
      if (third === "events") return { at: "community", communityId: second, events: { openId: fourth } };
      return { at: "community", communityId: second, channelId: third || undefined, messageId: fourth };
    case "dm":
      return { at: "group", groupId: second, messageId: third || undefined };
    case "settings":
      return { at: "settings", page: second || "profile" };
    case "oauth2": // the path of Discord's links that add a bot
      return { at: "settings", page: "bots" };
    case "instance":
      return { at: "instance", page: second || "overview" };
    case "inbox":
    case "saved":
    case "friends":
    case "clips":
    case "call":
      return { at: "page", page: first };
    default:
      return { at: "home" };
  }
}

export const pathOf = {
  channel: (communityId: string, channelId: string, messageId = "") =>
    `/c/${communityId}/${channelId}${messageId && `/${messageId}`}`,
  thread: (communityId: string, channelId: string, parentId: string) =>
    `/c/${communityId}/${channelId}?thread=${parentId}`,
  publicChannel: (channelId: string) => `/public/channels/${channelId}`,
  community: (communityId: string) => `/c/${communityId}`,
  events: (communityId: string) => `/c/${communityId}/events`,
  event: (communityId: string, eventId: string) => `/c/${communityId}/events/${eventId}`,
  group: (groupId: string, messageId = "") => `/dm/${groupId}${messageId && `/${messageId}`}`,
  manage: (communityId: string, page: string) => `/c/${communityId}/settings/${page}`,
  member: (communityId: string, userId: string) => `/c/${communityId}/settings/members/${userId}`,
};

export const isSettings = ({ at }: Route) => at === "settings" || at === "instance" || at === "manage";

/** Whether the browser's Back or Forward button has led to the route. */
export let isFromHistory = false;

/** The state of an entry in the browser's history, except for settings pages. */
interface Entry {
  /** Where the lists stood when the user left the entry. */
  positions?: Record<string, ReadingPosition | undefined>;
  /** What a forum shows in place of its list (chat/forum-history.ts), or a panel that fills a phone's screen. */
  view?: "post" | "form" | "panel";
  /** How many entries before this one have the same URL and view. */
  jumps?: number;
}

export const historyEntry = (): Entry => (typeof history.state === "object" && history.state) || {};

export function keepPositions() {
  if (shownLists.size === 0 || isSettings(route.peek())) return;
  const positions = Object.fromEntries([...shownLists].map(([id, measure]) => [id, measure()]));
  history.replaceState({ ...historyEntry(), positions }, "");
}

/** Where a conversation or thread stood, if Back or Forward has returned to it. */
export const positionInHistory = (listId: string) => (isFromHistory ? historyEntry().positions?.[listId] : undefined);

/** Lets Back undo the jump that follows, although the URL stays the same. */
export function recordJump() {
  keepPositions();
  const { view, jumps = 0 } = historyEntry();
  history.pushState({ view, jumps: jumps + 1 }, "");
}

/** A message doesn't count as open, because the user may have scrolled away from it. */
function isOpen(path: string): boolean {
  const named = parse(path);
  if ("messageId" in named && named.messageId) return false;
  return path === location.pathname || path === location.pathname + location.search;
}

/**
 * Goes to another path of the client. A path that is open already gets no new entry in the browser's history, and
 * that of a panel other than a thread is replaced. The
 * entries of settings pages contain the path from which the user opened the settings.
 */
export function go(
  path: string,
  { replace = isOpen(path) || (historyEntry().view === "panel" && !location.search) } = {},
) {
  if (!replace) keepPositions();
  const next = parse(path);
  const origin = isSettings(route.peek()) ? history.state : location.pathname;
  const isOpenThread = location.search && path === location.pathname + location.search;
  if (!isOpenThread) history[replace ? "replaceState" : "pushState"](isSettings(next) ? origin : null, "", path);
  isFromHistory = false;
  route.value = next;
}

/** Returns to the entry before the current one's view. */
export function leaveView() {
  const { jumps = 0 } = historyEntry();
  history.replaceState(null, ""); // going back takes a moment, in which a second call must do nothing
  history.go(-1 - jumps);
}

let isHandledByPanel = () => false;

/** `handle` sees the browser's Back and Forward first. If it returns true, the route stays. */
export function onTraversal(handle: () => boolean) {
  isHandledByPanel = handle;
}

const holds = new Set<{ address: string; state: unknown; onHeld: () => void }>();

/** Undoes the browser's Back and Forward, until the returned function is called. */
export function holdHistory(onHeld: () => void): () => void {
  const hold = { address: location.href, state: history.state, onHeld };
  holds.add(hold);
  return () => holds.delete(hold);
}

addEventListener("popstate", () => {
  const [hold] = holds;
  if (hold) {
    history.pushState(hold.state, "", hold.address);
    return hold.onHeld();
  }
  if (isHandledByPanel()) return;
  isFromHistory = true;
  route.value = readLocation();
});
addEventListener("hashchange", () => {
  route.value = readLocation();
});

// Links within the client change the route instead of loading the page again.
document.addEventListener("click", (event) => {
  const link = (event.target as Element).closest?.("a");
  if (!link || link.target || link.hasAttribute("download") || link.origin !== location.origin) return;
  const opensElsewhere = event.button || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey;
  if (event.defaultPrevented || opensElsewhere) return;
  // The server answers these paths, not the client.
  if (/^\/(api|api-docs|help|public|reset|rtc)(\/|$)/.test(link.pathname)) return;
  event.preventDefault();
  go(link.pathname + link.search);
});
