import { text } from "../text";
import { command } from "../wire/connection";
import type { Category } from "../wire/types";
import { openDialog } from "./open";

export const openNewCategory = (communityId: string) => openDialog(() => import("./category-edit"), { communityId });

export const openCategorySettings = (category: Category) =>
  openDialog(() => import("./category-edit"), { communityId: category.communityId, category });

export const confirmCategoryDeletion = ({ id, communityId, name }: Category) =>
  openDialog(() => import("./confirm"), {
    title: text.channel.deleteCategoryTitle(name),
    note: text.channel.deleteCategoryNote,
    button: text.channel.deleteCategory,
    action: () => command("category.delete", { communityId, id }),
  });
