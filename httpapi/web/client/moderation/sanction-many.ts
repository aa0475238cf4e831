import { toast } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { offerUndo } from "../settings/undo-offer";
import { text } from "../text";
import { command } from "../wire/connection";
import { patiently } from "../wire/patiently";
import { inBatches } from "./batches";
import type { Sanction } from "./sanction";

export interface Terms {
  communityId: string;
  reason?: string;
  /** The length of a timeout or ban; 0: forever. */
  seconds: number;
  deleteMessageSeconds?: number;
}

/** Returns those who weren't skipped. */
async function imposeOnBatch(kind: Sanction, userIds: string[], { seconds, deleteMessageSeconds, ...terms }: Terms) {
  if (kind === "kick") return (await command("raid.kick", { ...terms, userIds, deleteMessageSeconds })).userIds;
  if (kind === "ban") {
    const since = deleteMessageSeconds ? new Date(Date.now() - 1000 * deleteMessageSeconds).toISOString() : undefined;
    return (await command("raid.ban", { ...terms, userIds, deleteMessagesSince: since })).userIds;
  }
  const userId = userIds[0] ?? "";
  return command("moderation.timeout", { ...terms, userId, durationSeconds: seconds, deleteMessageSeconds }).then(
    () => userIds,
    (failure: Failure) => (failure.temporary ? Promise.reject(failure) : []), // the account has left, or outranks the user
  );
}

/** Sanctions newcomers, and shows the result. `goesOn` gets how many are handled, and can stop the work. */
export async function imposeOnMany(
  kind: Sanction,
  userIds: string[],
  terms: Terms,
  goesOn: (handled: number) => boolean,
) {
  const batches: string[][] = [];
  let handled = 0;
  for (const batch of inBatches(userIds, kind === "timeout" ? 1 : undefined)) {
    batches.push(await patiently(() => imposeOnBatch(kind, batch, terms)));
    handled += batch.length;
    if (!goesOn(handled)) break;
  }
  const message = text.member.changed({ count: batches.flat().length, total: userIds.length });
  const firstOfEach = batches.flatMap((batch) => batch.slice(0, 1));
  if (kind === "timeout") toast(message);
  else offerUndo(terms.communityId, firstOfEach, { message });
}
