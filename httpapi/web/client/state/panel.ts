import { effect, signal } from "@preact/signals";
import { recall, remember } from "../wire/memory";
import { historyEntry, isFromHistory, keepPositions, leaveView, onTraversal, route } from "./route";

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

let conversation: string | undefined;

// A panel that fills the screen has its own entry in the browser's history, so that Back closes it.
const needsEntry = () => !!conversation && !!panel.peek() && narrow.peek();
/** The path of the current entry, if that belongs to a panel. */
let entryPath: string | undefined;
let isLeavingEntry = false;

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
  if ((hasLeft || isFromHistory) && (panel.peek()?.show === "thread" || narrow.peek())) panel.value = undefined;
  conversation = next;
  if (parentId) panel.value = { show: "thread", parentId };
  else updateHistory();
});

function updateHistory() {
  if (isLeavingEntry) return;
  if (needsEntry() && !historyEntry().view) {
    keepPositions();
    history.replaceState(history.state, "", location.pathname);
    history.pushState({ view: "panel" }, "");
  }
  entryPath = historyEntry().view === "panel" ? location.pathname : undefined;
  showThreadInUrl();
  // Code that closes a panel often goes elsewhere next.
  queueMicrotask(() => {
    if (historyEntry().view !== "panel" || needsEntry()) return;
    isLeavingEntry = true;
    leaveView();
  });
}
panel.subscribe(updateHistory);
narrow.subscribe(updateHistory);

onTraversal(() => {
  const hasLeftEntry = entryPath === location.pathname && !historyEntry().view;
  const closesPanel = hasLeftEntry && !isLeavingEntry;
  isLeavingEntry = false;
  if (closesPanel) panel.value = undefined;
  else if (hasLeftEntry) updateHistory();
  return hasLeftEntry;
});

/** The URL names the open thread, so that it opens again after a reload. */
function showThreadInUrl() {
  if (!conversation) return;
  const open = panel.peek();
  const search = open?.show === "thread" ? `?${new URLSearchParams({ thread: open.parentId })}` : "";
  if (search !== location.search) history.replaceState(history.state, "", location.pathname + search + location.hash);
}
