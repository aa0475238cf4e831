import { computed, effect, signal } from "@preact/signals";
import { connectionState } from "../wire/connection";
import { me } from "./me";
import { deleteStoredData } from "./stored-data";

// Drafts, outgoing messages and their files are stored in the browser. They belong to one user, whose id is stored as
// well.
const storageKey = "keeper";

/** Whose data this page has loaded. It never becomes another user, because the data stays in memory until a reload. */
const author = signal(localStorage.getItem(storageKey));

/** Whether the stored messages and files can be sent: the client is online, and their author is logged in. */
export const canSend = computed(() => connectionState.value === "online" && me.value?.id === author.value);

// When another user logs in, here or in another tab, the data of the previous one is deleted.
effect(() => {
  const userId = me.value?.id;
  if (!userId || userId === author.peek()) return;
  const previousUser = localStorage.getItem(storageKey);
  localStorage.setItem(storageKey, userId);
  if (previousUser && previousUser !== userId) void deleteStoredData().then(() => location.reload());
  else if (author.peek()) location.reload();
  else author.value = userId;
});

/**
 * Several tabs load the same list of unfinished messages or files when they open. This calls back with the ids of those
 * that another tab has finished, so that they are not sent twice.
 */
export function onFinishedElsewhere(
  listKey: string,
  savedIds: readonly string[],
  finished: (ids: Set<string>) => void,
) {
  if (savedIds.length === 0) return;
  addEventListener("storage", ({ key, newValue }) => {
    if (key !== listKey) return;
    const ids = new Set(savedIds.filter((id) => !newValue?.includes(id)));
    if (ids.size > 0) finished(ids);
  });
}
