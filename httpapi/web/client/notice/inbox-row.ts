import type { ShownNotification } from "../sdk/types";

export interface InboxRow {
  /** The one to show: the newest unread mention, else the newest unread one, else the newest. */
  notice: ShownNotification;
  all: ShownNotification[];
}

const weightOf = (notice: ShownNotification) => (notice.read ? 0 : notice.type === "THREAD_REPLY" ? 1 : 2);

/** What the notifications of a row share: a thread, a DM, or the channel of plain messages. */
export const rowKey = (notice: ShownNotification) =>
  notice.parentMessageId ??
  (notice.type === "CHANNEL_MESSAGE" ? notice.channelId : notice.directMessageGroupId) ??
  notice.id;

/** Both lists have the newest first. */
export function inboxRows(notices: readonly ShownNotification[]): InboxRow[] {
  const rows = new Map<string, InboxRow>();
  for (const notice of notices) {
    const key = rowKey(notice);
    const row = rows.get(key) ?? { notice, all: [] };
    row.all.push(notice);
    if (weightOf(notice) > weightOf(row.notice)) row.notice = notice;
    rows.set(key, row);
  }
  return [...rows.values()].sort((a, b) => b.notice.createdAt.localeCompare(a.notice.createdAt));
}
