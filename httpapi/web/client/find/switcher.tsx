import { signal } from "@preact/signals";
import { Inbox, Keyboard, LogOut, Search, Settings, Users } from "lucide";
import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { OverlayBoundary } from "../parts/boundary";
import { loadCode } from "../parts/code";
import { toastFailure } from "../parts/toast";
import { logout } from "../state/me";
import { panel, togglePanel } from "../state/panel";
import { go, route } from "../state/route";
import { actions, addAction, addShortcut } from "../state/shortcut";
import { text } from "../text";
import "./recent";
import { openNext, openNextUnread } from "./walk";

const loadDialog = { palette: () => import("./palette"), shortcuts: () => import("./sheet") };

/**
 * The dialog that is open. Each opening is a new object, because a dialog reports its end late: by then, the next
 * dialog may be open already.
 */
const open = signal<{ which: keyof typeof loadDialog } | undefined>(undefined);

export interface FinderProps {
  onClose: () => void;
}

/** Shows the quick switcher or the list of shortcuts, if one of them is open. */
export function FinderDialogs() {
  const [loaded, setLoaded] = useState<{ for: typeof open.value; Dialog: ComponentType<FinderProps> }>();
  const opening = open.value;
  useEffect(() => {
    if (opening)
      loadCode<{ default: ComponentType<FinderProps> }>(loadDialog[opening.which]).then(
        (module) => setLoaded({ for: opening, Dialog: module.default }),
        toastFailure,
      );
  }, [opening]);
  if (!opening || loaded?.for !== opening) return null;
  const close = () => {
    if (open.peek() === opening) open.value = undefined;
  };
  return (
    <OverlayBoundary onClose={close}>
      <loaded.Dialog onClose={close} />
    </OverlayBoundary>
  );
}

export function openSwitcher() {
  open.value = { which: "palette" };
}

const inConversation = () => route.peek().at === "group" || route.peek().at === "community";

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
  () => {
    open.value = { which: "shortcuts" };
  },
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
addAction(
  () => text.notice.inbox,
  () => go("/inbox"),
  Inbox,
);
addAction(
  () => text.find.members,
  () => inConversation() && togglePanel({ show: "members" }),
  Users,
);
addAction(
  () => text.chat.settings,
  () => go("/settings/profile"),
  Settings,
);
addAction(() => text.chat.logout, logout, LogOut);
