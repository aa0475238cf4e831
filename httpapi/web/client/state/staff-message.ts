import { computed } from "@preact/signals";
import type { StaffMessage } from "../sdk/types";
import { on, read } from "../wire/connection";
import { communities, communityOf } from "./community";
import { hasInitialData, partOfInitialData } from "./initial-data";
import { loadable } from "./loader";
import { me } from "./me";
import { isServerOwner } from "./permission";
import { route } from "./route";

export const unreadStaffMessages = partOfInitialData("staffMessages", (data) => data.unreadStaffMessages ?? []);

/** The messages from moderators and admins, the newest first. */
export const staffMessages = loadable<StaffMessage[]>({
  subject: "staffMessages",
  enabled: hasInitialData,
  load: () => read("staffMessage.list", {}),
});

/** Why the user isn't in the community that the URL names. Null if no kick or ban explains it; undefined while loading. */
export const exclusionHere = computed(() => {
  const here = route.value;
  if (here.at !== "community" || !communities.value || communityOf(here.communityId) || isServerOwner(me.value))
    return null;
  if (!staffMessages.value) return staffMessages.failure ? null : undefined;
  const explains = ({ communityId, kind }: StaffMessage) =>
    communityId === here.communityId && (kind === "ban" || kind === "kick");
  return staffMessages.value.find(explains) ?? null;
});

/** Calls the listener for each message that becomes unread. */
export const onUnreadStaffMessage = (listener: (message: StaffMessage) => void) => void listeners.push(listener);
const listeners: ((message: StaffMessage) => void)[] = [];

on("staffMessageUpdated", (message) => {
  const { id, isRead } = message;
  const isNews = !isRead && !unreadStaffMessages.peek()?.includes(id);
  unreadStaffMessages.change((ids) => [...ids.filter((other) => other !== id), ...(isRead ? [] : [id])]);
  staffMessages.change((all) =>
    [message, ...all.filter((other) => other.id !== id)].sort((a, b) => b.createdAt.localeCompare(a.createdAt)),
  );
  if (isNews) for (const listener of listeners) listener(message);
});
on("communityDeleted", () => {
  staffMessages.invalidate();
  if (unreadStaffMessages.peek()?.length) unreadStaffMessages.invalidate();
});
