import { effect } from "@preact/signals";
import { call, callers } from "../state/call";
import { callSignal } from "./resume";

/** The IDs of the users whose shared screens the user watches. The client receives no others. */
export const watched = callSignal<readonly string[]>("watched", []);

export function watch(userId: string) {
  if (!watched.value.includes(userId)) watched.value = [...watched.value, userId];
}

export function stopWatching(userId: string) {
  watched.value = watched.value.filter((id) => id !== userId);
}

export const isSharing = (userId: string) => callers.value.some(({ id, sharing }) => id === userId && sharing);

/** A stream that returns within this time is still watched: its sender has reconnected, or picked another window. */
const longestGapMs = 30_000;
const expiries = new Map<string, ReturnType<typeof setTimeout>>();

effect(() => {
  const ended = call.value?.state === "connected" ? watched.value.filter((id) => !isSharing(id)) : [];
  for (const id of ended) if (!expiries.has(id)) expiries.set(id, setTimeout(stopWatching, longestGapMs, id));
  for (const [id, timer] of expiries) {
    if (ended.includes(id)) continue;
    clearTimeout(timer);
    expiries.delete(id);
  }
});
