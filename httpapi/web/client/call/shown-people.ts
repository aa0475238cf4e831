import { computed, signal } from "@preact/signals";

// An object for each tile, because a person's new tile can appear before the old one is cleaned up.
const tiles = signal<readonly { userId: string }[]>([]);

/** The IDs of the people whose tiles are on the screen. */
export const shownPeople = computed(() => tiles.value.map(({ userId }) => userId));

/** Counts a person as shown until the returned function is called. */
export function markShown(userId: string) {
  const tile = { userId };
  tiles.value = [...tiles.value, tile];
  return () => {
    tiles.value = tiles.value.filter((other) => other !== tile);
  };
}
