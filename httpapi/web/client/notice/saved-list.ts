import { savedPageSize } from "../sdk/limits";
import type { Reminder, SavedMessage } from "../sdk/types";
import { loadable } from "../state/loader";
import { me } from "../state/me";
import { type Page, pageOf, readPages } from "../state/pages";
import type { Loadable } from "../state/resource";
import { savedIds } from "../state/saved";
import { throttled } from "../state/throttle";
import { on, read } from "../wire/connection";

// Clear both lists after use: edits and deletions arrive only for the channels in focus.

export async function loadSavedPage(from = "0") {
  const offset = Number(from);
  return pageOf(await read("saved.list", { offset }), savedPageSize, () => String(offset + savedPageSize));
}

export const savedList: Loadable<Page<SavedMessage>> = loadable({
  subject: "saved",
  load: () => readPages(loadSavedPage, savedList.peek()?.rows.length ?? 0),
});

/** The reminders that have fired. */
export const reminders = loadable<Reminder[]>({ subject: "reminders", load: () => read("reminder.list", {}) });

function replaceSaved(id: string, replace: (before: SavedMessage) => SavedMessage[]) {
  savedList.change((page) => {
    const rows = page.rows.flatMap((row) => (row.messageId === id ? replace(row) : row));
    return { rows, next: page.next && String(rows.length) };
  });
}

const removeReminder = (id: string) => reminders.change((all) => all.filter((one) => one.id !== id));

on("messageSaved", (saved) => {
  const id = saved.messageId;
  removeReminder(id);
  if (savedList.peek()?.rows.some(({ messageId }) => messageId === id)) replaceSaved(id, () => [saved]);
  else savedList.invalidate();
});
on("savedMessageRemoved", ({ messageId }) => {
  removeReminder(messageId);
  replaceSaved(messageId, () => []);
});
on("reminderFired", (fired) => {
  reminders.change((all) => [fired, ...all.filter(({ id }) => id !== fired.id)]);
  replaceSaved(fired.id, (row) => [{ ...row, remindAt: null, message: fired.message }]);
});
on("reminderRead", ({ id, isDismissed }) => {
  if (id && isDismissed) removeReminder(id);
  else reminders.change((all) => all.map((one) => (!id || one.id === id ? { ...one, isRead: true } : one)));
});

function reload() {
  savedList.invalidate();
  reminders.invalidate();
}
const reloadSoon = throttled(reload, 500, 5000);
const reloadIfSaved = (id: string) => savedIds.peek()?.includes(id) && reloadSoon();

on("updateMessage", ({ message }) => reloadIfSaved(message.id));
on("deleteMessage", ({ messageId }) => reloadIfSaved(messageId));
for (const event of ["channelDeleted", "communityDeleted", "userDeleted", "scheduledEventDeleted"] as const)
  on(event, reloadSoon);
for (const event of ["userKicked", "userBanned"] as const)
  on(event, ({ userId }) => userId === me.peek()?.id && reloadSoon());
