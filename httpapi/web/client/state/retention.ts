import { computed } from "@preact/signals";
import type { PendingRetention, RetentionStatus } from "../sdk/types";
import { command, read } from "../wire/connection";
import { loadable } from "./loader";
import { instance, me } from "./me";
import { isServerOwner } from "./permission";

/** A channel, a community, or the server if it has neither ID. */
export type RetentionTarget = Partial<Pick<PendingRetention, "channelId" | "communityId">>;

/** Retention periods in days; null: forever. */
export type Periods = Partial<Record<PendingRetention["field"], number | null>>;

/** Only owners need it. No event keeps it up to date. */
export const retentionStatus = loadable<RetentionStatus>({
  subject: "settings",
  maxAge: 60_000,
  load: () => read("retention.status", {}),
});

export const hasProbations = computed(() => isServerOwner(me.value) && !!retentionStatus.value?.probations);

export function previewRetention({ channelId, communityId }: RetentionTarget, periods: Record<string, number>) {
  if (channelId) return read("retention.previewChannel", { channelId, ...periods });
  if (communityId) return read("retention.previewCommunity", { communityId, ...periods });
  return read("retention.previewServer", periods);
}

export async function cancelRetention(changes: readonly PendingRetention[]) {
  try {
    for (const { channelId, communityId, field, currentDays } of changes) {
      const period = { [field]: currentDays };
      if (channelId) await command("channel.update", { id: channelId, ...period });
      else if (communityId) await command("community.update", { id: communityId, ...period });
      else {
        const { messageRetentionDays } = await command("instance.update", period);
        instance.value &&= { ...instance.value, messageRetentionDays: messageRetentionDays ?? undefined };
      }
    }
  } finally {
    await retentionStatus.reload();
  }
}
