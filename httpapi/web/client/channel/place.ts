import type { Category, Channel } from "../sdk/types";
import type { ChannelGroup } from "../state/category";

export type Movable = Channel | Category;

export const isChannel = (item: Movable): item is Channel => "type" in item;

/** Where a channel or category goes. Categories have no category. */
export interface Place {
  categoryId?: string;
  /** The channel or category that follows; undefined: none. */
  beforeId?: string;
}

/** The lists through which an item can move: the categories, or each category's channels of the same type. */
function listsFor(item: Movable, groups: ChannelGroup[]): { category?: Category; items: Movable[] }[] {
  if (!isChannel(item)) return [{ items: groups.flatMap(({ category }) => category ?? []) }];
  return groups.map(({ category, channels }) => ({ category, items: channels.filter((c) => c.type === item.type) }));
}

/** The list that has an item, and the item's index in it; -1 for an archived channel. */
export function locate(item: Movable, groups: ChannelGroup[]) {
  const lists = listsFor(item, groups);
  const list = lists.find(({ items }) => items.some(({ id }) => id === item.id)) ?? { items: [] };
  return { lists, list, index: list.items.findIndex(({ id }) => id === item.id) };
}

/** The place one step up (-1) or down (1), if there is one. At the end of a category, a channel enters the next. */
export function nextPlace(item: Movable, step: 1 | -1, groups: ChannelGroup[]): Place | undefined {
  const { lists, list, index } = locate(item, groups);
  if (index < 0) return undefined;
  if (list.items[index + step])
    return { categoryId: list.category?.id, beforeId: list.items[step < 0 ? index - 1 : index + 2]?.id };
  const next = lists[lists.indexOf(list) + step];
  return next && { categoryId: next.category?.id, beforeId: step < 0 ? undefined : next.items[0]?.id };
}

export function isAt(item: Movable, { categoryId, beforeId }: Place, groups: ChannelGroup[]): boolean {
  const { list, index } = locate(item, groups);
  return list.category?.id === categoryId && list.items[index + 1]?.id === beforeId;
}
