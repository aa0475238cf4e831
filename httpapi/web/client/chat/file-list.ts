import { maxSearchOffset } from "../sdk/limits";
import type { Message } from "../sdk/types";
import type { Page } from "../state/pages";

// The messages behind the gallery, newest first. The token of a page is "<before, in ms> <offset>".

export const pageSize = 30;

const timeOf = ({ sentAt }: Message) => Date.parse(sentAt);

/** The fields of the search for the page with this token. */
export function positionOf(token?: string) {
  const [before, offset = 0] = token?.split(" ").map(Number) ?? [];
  return { before: before ? new Date(before).toISOString() : undefined, offset };
}

/**
 * A page continues by time, because an offset would cost more with each page. Messages can have the same time, so the
 * next page repeats the last instant. Only an instant that fills whole pages needs an offset.
 */
export function pageAt(token: string | undefined, rows: Message[]): Page<Message> {
  const last = rows[pageSize - 1];
  if (!last) return { rows };
  const before = timeOf(last) + 1;
  const offset = token?.startsWith(`${before} `) ? positionOf(token).offset + pageSize : 0;
  return { rows, next: offset > maxSearchOffset ? `${before - 1} 0` : `${before} ${offset}` };
}

/** The list with a new or changed message. One that is older than the loaded pages comes with a later page. */
export function withMessage(list: Page<Message>, message: Message): Page<Message> {
  if (list.rows.some(({ id }) => id === message.id))
    return { ...list, rows: list.rows.map((row) => (row.id === message.id ? message : row)) };
  const oldest = list.rows.at(-1);
  if (list.next && oldest && timeOf(message) < timeOf(oldest)) return list;
  return { ...list, rows: [message, ...list.rows].sort((a, b) => timeOf(b) - timeOf(a)) };
}

/** The list without a message and the replies in its thread. */
export function withoutMessage(list: Page<Message>, messageId: string): Page<Message> {
  const rows = list.rows.filter(({ id, parentMessageId }) => id !== messageId && parentMessageId !== messageId);
  return rows.length < list.rows.length ? { ...list, rows } : list;
}

/** Each message once, although pages overlap. */
export const distinct = (rows: readonly Message[]) => [...new Map(rows.map((row) => [row.id, row])).values()];
