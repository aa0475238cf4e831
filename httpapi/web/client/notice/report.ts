import { pathOfQueue } from "../moderation/report-link";
import type { ReportsChanged } from "../sdk/types";
import { communityOf } from "../state/community";
import { text } from "../text";
import { showOnDesktop, soundAlert } from "./alert";

/** The time between two alerts about one kind of entry in one queue, in ms. */
const pause = 60_000;
const paused = new Set<string>();

/** Alerts a moderator of a new report, because a user with an open client gets no push. */
export async function alertReviewer({ communityId, opened }: ReportsChanged) {
  const tag = `report-${opened}-${communityId}`;
  if (!opened || paused.has(tag)) return;
  paused.add(tag);
  setTimeout(() => paused.delete(tag), pause);
  if (!(await soundAlert(`${tag}-${Math.floor(Date.now() / pause)}`, communityId))) return;
  const title = communityOf(communityId ?? "")?.name ?? text.report.serverQueue;
  await showOnDesktop(title, text.report.kinds[opened], tag, pathOfQueue(communityId));
}
