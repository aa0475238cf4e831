import { effect, signal } from "@preact/signals";
import { recall, remember } from "../wire/memory";
import { historyEntry, isFromHistory, route } from "./route";

/** The panel beside a conversation. A thread is named by its first message, and may open at a reply. */
export type Panel =
  | { show: "gallery" | "members" | "pins" | "search" | "threads" }
  | { show: "thread"; parentId: string; replyId?: string };

export const panel = signal<Panel | undefined>(undefined);

/** Opens a panel, or closes it when it is open. */
export function togglePanel(next: Panel) {
  const isOpen = panel.value?.show === next.show;
  if (next.show === memberList) remember(memberList, isOpen ? undefined : "yes");
  panel.value = isOpen ? undefined : next;
}

/** The panel that opens by itself, and the localStorage entry that exists while the user wants that. */
const memberList = "members";
const hasRoomForPanel = matchMedia("(min-width: 1101px)");

/** Whether the window has room for a call beside its chat. */
export const wide = signal(hasRoomForPanel.matches);
hasRoomForPanel.addEventListener("change", () => {
  wide.value = hasRoomForPanel.matches;
});

// If the user has opened the member list before, it opens again after a reload and when another panel closes.
effect(() => {
  if (!panel.value && hasRoomForPanel.matches && recall(memberList)) panel.value = { show: memberList };
});

const phoneQuery = matchMedia("(max-width: 720px)");

/** Whether the window is as narrow as a phone: panels fill it, communities and channels are in a drawer. */
export const narrow = signal(phoneQuery.matches);
phoneQuery.addEventListener("change", () => {
  narrow.value = phoneQuery.matches;
});

/** Whether the open panel hides the conversation. The member list and the search leave most of it, except on phones. */
export function isChatCovered(): boolean {
  const show = panel.value?.show;
  return show === "members" || show === "search" ? narrow.value : !!show && !wide.value;
}

/** Whether the drawer with communities and channels is open. */
export const drawer = signal(false);

/** Lets the "back" button of a phone close something instead of leaving the page. Only some browsers have it. */
interface CloseWatcher {
  onclose: (() => void) | null;
  destroy(): void;
}
const { CloseWatcher: Watcher } = window as { CloseWatcher?: new () => CloseWatcher };

effect(() => {
  if (!panel.value || !narrow.value || !Watcher) return;
  if (panel.value.show === "thread" && historyEntry().view) return; // a post with its own entry: chat/forum-history.ts
  const watcher = new Watcher();
  watcher.onclose = () => {
    panel.value = undefined;
  };
  return () => watcher.destroy();
});

let conversation: string | undefined;
// Another conversation has other threads, and on a phone a panel would cover it. So the panel closes when the user goes
// to another conversation. Code that shows a panel there must open it after `go`.
route.subscribe((currentRoute) => {
  drawer.value = false;
  const next =
    currentRoute.at === "community"
      ? currentRoute.channelId
      : currentRoute.at === "group"
        ? currentRoute.groupId
        : undefined;
  const parentId = next && new URLSearchParams(location.search).get("thread");
  const hasLeft = next !== conversation;
  if (panel.peek()?.show === "thread" ? hasLeft || isFromHistory : hasLeft && narrow.peek()) panel.value = undefined;
  conversation = next;
  if (parentId) panel.value = { show: "thread", parentId };
  else showThreadInUrl();
});
panel.subscribe(showThreadInUrl);

/** The URL names the open thread, so that it opens again after a reload. */
function showThreadInUrl() {
  if (!conversation) return;
  const open = panel.peek();
  const search = open?.show === "thread" ? `?${new URLSearchParams({ thread: open.parentId })}` : "";
  if (search !== location.search) history.replaceState(history.state, "", location.pathname + search + location.hash);
}
