import { pathOfQueue } from "../moderation/report-link";
import type { ReportsChanged } from "../sdk/types";
import { communityOf } from "../state/community";
import { text } from "../text";
import { notifyBySound, showOnDesktop } from "./notify";

/** The time between two notifications about one kind of entry in one queue, in ms. */
const pause = 60_000;
const paused = new Set<string>();

/** Notifies a moderator of a new report, because a user with an open client gets no push. */
export async function notifyReviewer({ communityId, opened }: ReportsChanged) {
  const tag = `report-${opened}-${communityId}`;
  if (!opened || paused.has(tag)) return;
  paused.add(tag);
  setTimeout(() => paused.delete(tag), pause);
  if (!(await notifyBySound(`${tag}-${Math.floor(Date.now() / pause)}`, communityId))) return;
  const title = communityOf(communityId ?? "")?.name ?? text.report.serverQueue;
  await showOnDesktop(title, text.report.kinds[opened], tag, pathOfQueue(communityId));
}
