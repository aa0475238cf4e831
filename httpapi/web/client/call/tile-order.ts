/** What decides the place of a tile. */
export interface Orderable {
  key: string;
  video: "stream" | "camera" | "none";
  /** Infinity if the person hasn't spoken. */
  silentSeconds: number;
  /** Whether the tile belongs on the first page, whoever speaks. */
  isPinned: boolean;
}

/** After a shorter pause, a speaker doesn't give way to another. */
const pauseSeconds = 5;
/** After a shorter pause, a speaker doesn't give way to a video. */
const recentSeconds = 60;

const videoPriority = { stream: 2, camera: 1, none: 0 };

function priorityOf({ video, silentSeconds, isPinned }: Orderable) {
  if (isPinned) return 4;
  if (silentSeconds < pauseSeconds) return 3;
  return silentSeconds < recentSeconds ? videoPriority.stream : videoPriority[video];
}

const byPriority = (a: Orderable, b: Orderable) =>
  priorityOf(b) - priorityOf(a) || a.silentSeconds - b.silentSeconds || 0;

/** Returns the tiles in their previous order, with the new ones last. */
export function keepOrder<T extends Orderable>(tiles: T[], previous: Orderable[]) {
  const places = new Map(previous.map(({ key }, place) => [key, place]));
  const placeOf = ({ key }: T) => places.get(key) ?? previous.length;
  return [...tiles].sort((a, b) => placeOf(a) - placeOf(b));
}

/**
 * Brings speakers and videos to the first page. A speaker replaces one tile of lower priority there, and the others stay
 * where they are. The page is sorted only when one of its tiles is new, or its video starts or stops.
 */
export function reorder<T extends Orderable>(tiles: T[], previous: Orderable[], pageSize: number) {
  const kept = keepOrder(tiles, previous);
  const firstPage = kept.slice(0, pageSize);
  const replaceable = [...firstPage].sort(byPriority);
  for (const tile of kept.slice(pageSize).sort(byPriority)) {
    const lowest = replaceable.pop();
    if (!lowest || priorityOf(lowest) >= priorityOf(tile)) break;
    firstPage[firstPage.indexOf(lowest)] = tile;
  }
  const byVideo = (a: T, b: T) =>
    videoPriority[b.video] - videoPriority[a.video] || tiles.indexOf(a) - tiles.indexOf(b);
  const hasChanged = ({ key, video }: T) => previous.find((tile) => tile.key === key)?.video !== video;
  if (firstPage.some(hasChanged)) firstPage.sort(byVideo);
  return [...firstPage, ...tiles.filter((tile) => !firstPage.includes(tile)).sort(byVideo)];
}

/**
 * Advances, by one second, how long each speaker has been silent. Someone must speak both before and after that second,
 * so that a cough moves no tile.
 */
export function countSilence(
  seconds: ReadonlyMap<string, number>,
  before: ReadonlySet<string>,
  after: ReadonlySet<string>,
) {
  const next = new Map<string, number>();
  for (const [id, silent] of seconds) if (silent < recentSeconds) next.set(id, silent + 1);
  for (const id of after) if (before.has(id)) next.set(id, 0);
  return next;
}
