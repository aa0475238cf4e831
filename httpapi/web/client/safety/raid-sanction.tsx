import { useState } from "preact/hooks";
import { ReasonField } from "../moderation/reason";
import type { BulkWork } from "../parts/bulk";
import { BulkDialog } from "../parts/bulk";
import * as page from "../parts/page.module.css";
import type { Failure } from "../sdk/failure";
import { offerUndo } from "../settings/undo-offer";
import { text } from "../text";
import { command } from "../wire/connection";
import { patiently } from "../wire/patiently";
import { inBatches } from "./raid-selection";

interface Props {
  kind: "kick" | "timeout";
  communityId: string;
  userIds: string[];
  onDone: () => void;
  onClose: () => void;
}

const durationSeconds = 86_400;

/** The dialog that kicks the selected accounts, or times them out. */
export function SanctionRaiders({ kind, communityId, userIds, ...dialog }: Props) {
  const [reason, setReason] = useState(text.raid.banReason);
  const terms = { communityId, reason: reason.trim() || undefined };
  const [undoTargets] = useState<string[]>([]);
  const kick = async (ids: string[]) => {
    const kicked = (await command("raid.kick", { ...terms, userIds: ids })).userIds;
    undoTargets.push(...kicked.slice(0, 1));
    return kicked.length;
  };
  const timeOut = ([userId = ""]: string[]) =>
    command("moderation.timeout", { ...terms, userId, durationSeconds }).then(
      () => 1,
      (failure: Failure) => (failure.temporary ? Promise.reject(failure) : 0), // the account has left, or outranks the user
    );
  async function* work(): BulkWork {
    let changed = 0;
    for (const ids of kind === "kick" ? inBatches(userIds) : inBatches(userIds, 1)) {
      changed += await patiently(() => (kind === "kick" ? kick(ids) : timeOut(ids)));
      yield ids.length;
    }
    return changed;
  }
  const action = text.raid[`${kind}Count`](userIds.length);
  return (
    <BulkDialog
      title={`${action}?`}
      button={action}
      kind="danger"
      total={userIds.length}
      work={work}
      announce={kind === "kick" ? (message) => offerUndo(communityId, undoTargets, { message }) : undefined}
      {...dialog}
    >
      <p class={page.lead}>{text.raid[`${kind}Note`]}</p>
      <ReasonField label={text.moderation.reason} value={reason} onChange={setReason} />
    </BulkDialog>
  );
}
