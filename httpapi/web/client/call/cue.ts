import { computed } from "@preact/signals";
import { call, callers, deafened, muted, silenced } from "../state/call";

export type Cue =
  | "join"
  | "leave"
  | "mute"
  | "unmute"
  | "deafen"
  | "undeafen"
  | "lost"
  | "restored"
  | "restricted"
  | "allowed"
  | "moved"
  | "end";

/** All who join and leave within this time make one sound, in ms. */
const collectMs = 500;
/** After the server restarts, the others return one by one for about this long, in ms. */
const recoveryMs = 10_000;
/** A connection that returns within this time makes no sound, in ms. */
const dropToleranceMs = 1000;

const state = computed(() => call.value?.state);

/** Reports what deserves a sound during calls. */
export function watchCues(play: (cue: Cue) => void) {
  let previous = state.peek();
  let stopWatching: (() => void)[] = [];
  watchDrops(play);
  state.subscribe((current) => {
    for (const stop of stopWatching) stop();
    stopWatching = current ? [watchSelf(play)] : [];
    if (current === "connected") stopWatching.push(watchOthers(play, previous === "lost" ? recoveryMs : 0));
    if (current === "connected" && previous === "connecting") play("join");
    if (!current && (previous === "connected" || previous === "lost")) play("end");
    previous = current;
  });
}

function watchDrops(play: (cue: Cue) => void) {
  let timer: number | undefined;
  let isReported = false;
  const report = () => {
    isReported = true;
    play("lost");
  };
  state.subscribe((current) => {
    clearTimeout(timer);
    if (current === "lost") timer = setTimeout(report, dropToleranceMs);
    if (current === "connected" && isReported) play("restored");
    isReported = false;
  });
}

function watchSelf(play: (cue: Cue) => void) {
  const hasJoined = state.peek() !== "connecting";
  let was = { muted: muted.peek(), deafened: deafened.peek(), silenced: silenced.peek() };
  const compare = () => {
    if (silenced.value !== was.silenced && hasJoined) play(silenced.value ? "restricted" : "allowed");
    else if (deafened.value !== was.deafened) play(deafened.value ? "deafen" : "undeafen");
    else if (muted.value !== was.muted) play(muted.value ? "mute" : "unmute");
    was = { muted: muted.value, deafened: deafened.value, silenced: silenced.value };
  };
  // Deafening and being allowed to speak also mute, so the comparison waits for both changes.
  return computed(() => [muted.value, deafened.value, silenced.value]).subscribe(() => queueMicrotask(compare));
}

/** Anyone who is in the call after `quietMs` makes no sound. */
function watchOthers(play: (cue: Cue) => void, quietMs: number) {
  let known: Set<string> | undefined;
  const compare = () => {
    const before = known;
    known = new Set(callers.value.map(({ id }) => id));
    timer = undefined;
    if (!before || deafened.value) return;
    if ([...known].some((id) => !before.has(id))) play("join");
    else if (known.size < before.size) play("leave");
  };
  let timer: number | undefined = setTimeout(compare, quietMs);
  const unsubscribe = callers.subscribe(() => {
    timer ??= setTimeout(compare, collectMs);
  });
  return () => {
    unsubscribe();
    clearTimeout(timer);
  };
}
