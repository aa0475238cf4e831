import { computed } from "@preact/signals";
import type { Community, ListedCommunity } from "../sdk/types";
import { command } from "../wire/connection";
import { communities } from "./community";
import { preferencesIn } from "./community-preference";

/** A community in the user's list. The folder is empty for none. */
export type Listed = Required<ListedCommunity>;

/** Divides a list into its rows: single communities, and folders at the place of their first community. */
export function rowsOf(list: readonly Listed[]): Listed[][] {
  const rows = new Map<string | Listed, Listed[]>();
  for (const one of list) rows.set(one.folder || one, [...(rows.get(one.folder) ?? []), one]);
  return [...rows.values()];
}

/** The user's communities in the user's order. */
export const communityOrder = computed(() => {
  const positionOf = ({ id }: Community) => preferencesIn(id)?.position ?? Number.MAX_SAFE_INTEGER;
  const sorted = [...(communities.value ?? [])].sort((a, b) => positionOf(a) - positionOf(b));
  return rowsOf(sorted.map(({ id }) => ({ communityId: id, folder: preferencesIn(id)?.folder ?? "" }))).flat();
});

/** Moves communities into a folder, before the one at an index of the list. */
export function movedTo(list: readonly Listed[], ids: string[], index: number, folder: string): Listed[] {
  const stays = ({ communityId }: Listed) => !ids.includes(communityId);
  return [
    ...list.slice(0, index).filter(stays),
    ...ids.map((communityId) => ({ communityId, folder })),
    ...list.slice(index).filter(stays),
  ];
}

/** Moves a community one step within its folder, or else its whole row past the next. Undefined at the end. */
export function movedBy(list: readonly Listed[], id: string, step: 1 | -1, isWholeRow: boolean): Listed[] | undefined {
  const rows = rowsOf(list);
  const isMoved = ({ communityId }: Listed) => communityId === id;
  const row = rows.find((some) => some.some(isMoved)) ?? [];
  const [siblings, from]: [unknown[], number] = isWholeRow ? [rows, rows.indexOf(row)] : [row, row.findIndex(isMoved)];
  if (!siblings[from + step]) return undefined;
  siblings.splice(from + step, 0, ...siblings.splice(from, 1));
  return rows.flat();
}

export const arrange = (list: Listed[]) => command("preference.arrange", { communities: list });
