import { openConfirm } from "../parts/confirm";
import { openDialogOnDemand } from "../parts/open";
import type { Category } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { text } from "../text";
import { command } from "../wire/connection";

const loadSettings = async () => (await import("./category-edit")).EditCategory;

export const openNewCategory = (communityId: string) => openDialogOnDemand(loadSettings, { communityId });

export const openCategorySettings = (category: Category) =>
  openDialogOnDemand(loadSettings, { communityId: category.communityId, category });

export const confirmCategoryDeletion = ({ id, communityId, name }: Category) =>
  openConfirm({
    title: text.channel.deleteCategoryTitle(name),
    note: withUndoNote(text.channel.deleteCategoryNote),
    button: text.channel.deleteCategory,
    action: () => command("category.delete", { communityId, id }).then(() => offerUndo(communityId, id)),
  });
