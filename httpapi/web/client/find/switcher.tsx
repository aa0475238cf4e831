import { signal } from "@preact/signals";
import { Bookmark, Calendar, CheckCheck, Images, Inbox, Keyboard, LogOut, Search, Settings, Users } from "lucide";
import type { ComponentType } from "preact";
import { markEverythingRead } from "../community/community-menu";
import { OverlayBoundary } from "../parts/boundary";
import { loadCode } from "../parts/code";
import { toastFailure } from "../parts/toast";
import { requestLogout } from "../settings/logout";
import { communities, communityOf } from "../state/community";
import { openCommunity } from "../state/nickname";
import { panel, togglePanel } from "../state/panel";
import { go, lastCommunity, pathOf, route } from "../state/route";
import { actions, addAction, addShortcut } from "../state/shortcut";
import { text } from "../text";
import { Palette } from "./palette";
import "./recent";
import { openNext, openNextUnread } from "./walk";

/**
 * The dialog that is open. Each opening is a new object, because a dialog reports its end late: by then, the next
 * dialog may be open already.
 */
const open = signal<{ Dialog: ComponentType<{ onClose: () => void }>; key: symbol } | undefined>(undefined);

/** Shows the quick switcher or the list of shortcuts, if one of them is open. */
export function FinderDialogs() {
  const opening = open.value;
  if (!opening) return null;
  const close = () => {
    if (open.peek() === opening) open.value = undefined;
  };
  return (
    <OverlayBoundary key={opening.key} onClose={close}>
      <opening.Dialog onClose={close} />
    </OverlayBoundary>
  );
}

export function openSwitcher() {
  open.value = { Dialog: Palette, key: Symbol() };
}

const inConversation = () => route.peek().at === "group" || "channelId" in route.peek();

addShortcut("Ctrl+K", () => text.find.jump, openSwitcher, Search);
const searchField = () => document.querySelector<HTMLInputElement>("aside search input");

actions.push({
  keys: "Ctrl+F",
  otherKeys: "Ctrl+Shift+F",
  name: () => text.find.searchHere,
  icon: Search,
  takesKeys: () => inConversation() && document.activeElement !== searchField(), // pressed twice, they search the page
  run: () => {
    if (inConversation()) panel.value = { show: "search" };
    searchField()?.focus(); // if the panel was already open
    searchField()?.select();
  },
});
addShortcut(
  "Ctrl+/",
  () => text.find.shortcuts,
  () =>
    loadCode(async () => (await import("./sheet")).Sheet).then((Dialog) => {
      open.value = { Dialog, key: Symbol() };
    }, toastFailure),
  Keyboard,
);
addShortcut(
  "Alt+ArrowUp",
  () => text.find.previousChannel,
  () => openNext(-1),
);
addShortcut(
  "Alt+ArrowDown",
  () => text.find.nextChannel,
  () => openNext(1),
);
addShortcut(
  "Alt+Shift+ArrowUp",
  () => text.find.previousUnread,
  () => openNextUnread(-1),
);
addShortcut(
  "Alt+Shift+ArrowDown",
  () => text.find.nextUnread,
  () => openNextUnread(1),
);
addShortcut(
  "Shift+Escape",
  () => text.find.markCommunityRead,
  () => openCommunity.value && markEverythingRead(openCommunity.value).catch(toastFailure),
  CheckCheck,
);
addAction(
  () => text.notice.inbox,
  () => go("/inbox"),
  Inbox,
);
addAction(
  () => text.saved.title,
  () => go("/saved"),
  Bookmark,
);
addAction(
  () => text.event.events,
  () => {
    const community = communityOf(lastCommunity() ?? "") ?? communities.peek()?.[0];
    if (community) go(pathOf.events(community.id));
  },
  Calendar,
);
addAction(
  () => text.find.members,
  () => inConversation() && togglePanel({ show: "members" }),
  Users,
);
addAction(
  () => text.chat.gallery,
  () => inConversation() && togglePanel({ show: "gallery" }),
  Images,
);
addAction(
  () => text.chat.settings,
  () => go("/settings/profile"),
  Settings,
);
addAction(() => text.chat.logout, requestLogout, LogOut);
