import { toast, toastFailure, toastUntilSeen, toastWithUndo } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import type { CommunityTrashItem } from "../sdk/types";
import { isRefusal } from "../state/resource";
import { text } from "../text";
import { read } from "../wire/connection";
import { patiently } from "../wire/patiently";
import { isSanction, restoreItem, summaryOf } from "./trash-item";
import type { UndoOptions } from "./undo-offer";

export async function showUndoToast(communityId: string, targetIds: string[], options: UndoOptions) {
  const { message, onRestored, since = 0 } = options;
  const [item] = await itemsOf(communityId, targetIds.slice(0, 1)).catch((failure: Failure) => {
    // The removal has worked, and an error would suggest otherwise.
    if (isRefusal(failure) || failure.temporary) return [];
    throw failure;
  });
  if (item && Date.parse(item.deletedAt) >= since)
    toastWithUndo(message ?? summaryOf(item), () => undo(communityId, targetIds).catch(toastFailure).then(onRestored));
  else if (message) toast(message);
}

async function itemsOf(communityId: string, targetIds: string[]) {
  const items: CommunityTrashItem[] = [];
  for (const targetId of targetIds) {
    let continuationToken: string | undefined;
    do {
      const page = await read("trash.list", { communityId, targetId, continuationToken });
      items.push(...page.items);
      continuationToken = page.continuationToken ?? undefined;
    } while (continuationToken);
  }
  return items;
}

async function undo(communityId: string, targetIds: string[]) {
  // A ban's cleanup adds items after the toast has appeared.
  const items = await itemsOf(communityId, targetIds);
  if (items.length === 0) return toast(text.reasons.NOT_IN_TRASH, "error");
  const failures: unknown[] = [];
  let outcome = items.some(isSanction) ? text.trash.sanctionUndone : text.trash.undone;
  for (const item of items) {
    try {
      const { restoring, warning } = await patiently(() => restoreItem(communityId, item));
      outcome = warning ?? (restoring ? text.trash.restoringInBackground : outcome);
    } catch (failure) {
      failures.push(failure);
    }
  }
  if (failures.length > 0) throw failures[0];
  toastUntilSeen(outcome);
}
