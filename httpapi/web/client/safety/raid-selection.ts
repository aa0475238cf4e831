import type { Newcomer, Raid, RaidProtection } from "../sdk/types";

/** After this time, in ms, a raid that no one has undone was probably a false alarm. */
const raidLifetime = 3 * 86_400_000;
/** A wave has ended when no one has joined for this long, in ms. */
const longestGap = 120_000;

/** The raid that is waiting for a moderator, if any. */
export const openRaid = ({ lastRaid: raid }: RaidProtection) =>
  raid && !raid.undoneAt && Date.now() - Date.parse(raid.detectedAt) < raidLifetime ? raid : undefined;

/** The IDs of those who joined with a raid. The list must be in the order of joining. */
export function suspectsOf(
  raid: Pick<Raid, "since" | "detectedAt" | "onlyAlerts">,
  newcomers: readonly Newcomer[],
): Set<string> {
  const suspects = new Set<string>();
  let end = Date.parse(raid.detectedAt);
  for (const { user, joinedAt, isTrusted } of newcomers) {
    if (Date.parse(joinedAt) - end > longestGap) break;
    end = Math.max(end, Date.parse(joinedAt));
    if (!isTrusted && !raid.onlyAlerts && joinedAt >= raid.since) suspects.add(user.id);
  }
  return suspects;
}
