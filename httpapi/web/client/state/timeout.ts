import { connectedUserId, on, read } from "../wire/connection";
import { reloadPermissions } from "./community-permission";
import { fromScreen, loadWithScreen } from "./initial-data";
import { resource } from "./loader";
import { recountReports } from "./report";

/** During a timeout the user may read, but not write. */
export interface OwnTimeout {
  until: string;
  reason?: string;
}

/** The user's timeouts by community; null: there is none. */
const timeouts = resource<OwnTimeout | null>({
  subject: "timeouts",
  async load(communityId) {
    const { expiresAt, reason } = await fromScreen(
      (screen) => screen.timeout,
      () => read("moderation.timeoutStatus", { communityId, userId: connectedUserId.peek() }),
    );
    if (!expiresAt) return null;
    reloadAt(expiresAt, communityId);
    return { until: expiresAt, reason };
  },
});
loadWithScreen(timeouts);

/** The user's timeout in a community, if he has one. */
export const timeoutIn = (communityId: string): OwnTimeout | undefined => timeouts.at(communityId).value ?? undefined;

const timers = new Map<string, number>();
/** Browsers store the delay of a timer as a signed 32-bit number of milliseconds: less than 25 days. */
export const longestTimer = 2 ** 31 - 1;

/** Asks the server again when a timeout should be over: half a second later, because its clock may differ. */
function reloadAt(until: string, communityId: string) {
  clearTimeout(timers.get(communityId));
  const delay = Math.min(longestTimer, Date.parse(until) - Date.now() + 500);
  timers.set(
    communityId,
    setTimeout(() => {
      timeouts.at(communityId).invalidate();
      reloadPermissions(communityId);
      recountReports();
    }, delay),
  );
}

on("userTimedOut", ({ communityId, userId, expiresAt, reason }) => {
  if (userId !== connectedUserId.peek()) return;
  timeouts.at(communityId).merge((before) => ({ until: expiresAt, reason: reason || before?.reason }));
  reloadAt(expiresAt, communityId);
});
on("timeoutRemoved", ({ communityId, userId }) => {
  if (userId === connectedUserId.peek()) timeouts.at(communityId).set(null);
});
// A timeout outlasts the membership, and former members get no events about it.
on("memberAddedToCommunity", ({ communityId }) => timeouts.find(communityId)?.invalidate());
