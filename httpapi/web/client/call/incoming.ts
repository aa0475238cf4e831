import { signal } from "@preact/signals";
import { ringTimeMs } from "../sdk/limits";
import type { Starter } from "../sdk/types";
import { blocked, isBlocked } from "../state/block";
import { call } from "../state/call";
import { onInitialData } from "../state/initial-data";
import { me } from "../state/me";
import { command, on, onResync } from "../wire/connection";

export interface Ring {
  dmGroupId: string;
  starter: Starter;
  since: number;
  /** Whether the call has stopped ringing without an answer. */
  missed: boolean;
}

/** The incoming calls in direct messages that ring, and those that the user has missed. */
export const rings = signal<readonly Ring[]>([]);

/** The calls that ring, by their group. */
const ringing = new Map<string, { starterId: string; end: AbortController }>();
export const isRinging = (groupId: string) => ringing.has(groupId);

type RingHandler = (ring: Ring, ended: AbortSignal) => void;
const handlers: RingHandler[] = [];
export const onRing = (handler: RingHandler) => handlers.push(handler);

async function startRing(dmGroupId: string, starter: Starter, elapsedMs = 0) {
  if (call.peek()?.where.id === dmGroupId) return;
  removeRing(dmGroupId);
  const ring = { dmGroupId, starter, since: Date.now() - elapsedMs, missed: false };
  const end = new AbortController();
  ringing.set(dmGroupId, { starterId: starter.id, end });
  setTimeout(() => end.signal.aborted || markMissed(dmGroupId), ringTimeMs - elapsedMs);
  await blocked.settled(); // a page that has just opened doesn't know the blocks yet
  if (end.signal.aborted || isBlocked(starter.id)) return;
  rings.value = [...rings.value, ring];
  for (const handler of handlers) handler(ring, end.signal);
}

function endRing(groupId: string) {
  ringing.get(groupId)?.end.abort();
  ringing.delete(groupId);
}

/** Removes a call that was answered, declined or closed. */
export function removeRing(groupId: string) {
  endRing(groupId);
  rings.value = rings.value.filter(({ dmGroupId }) => dmGroupId !== groupId);
}

function markMissed(groupId: string) {
  endRing(groupId);
  rings.value = rings.value.map((ring) => (ring.dmGroupId === groupId ? { ...ring, missed: true } : ring));
}

/** Declines a call. It stops ringing on all devices of the user, and the caller is informed. */
export function decline(groupId: string) {
  removeRing(groupId);
  command("voice.declineGroup", { dmGroupId: groupId }).catch(() => undefined); // the call ends soon anyway
}

on("dmVoiceCallStarted", ({ dmGroupId, starter }) => {
  if (starter.id !== me.peek()?.id) void startRing(dmGroupId, starter);
});
on("dmVoiceUserLeft", ({ dmGroupId, userId }) => {
  if (ringing.get(dmGroupId)?.starterId === userId) markMissed(dmGroupId);
});
on("dmVoiceUserJoined", ({ dmGroupId, user }) => {
  if (user.id === me.peek()?.id) removeRing(dmGroupId); // answered here or on another device
});
on("dmVoiceCallDeclined", ({ dmGroupId, userId }) => {
  if (userId === me.peek()?.id) removeRing(dmGroupId);
});
call.subscribe((current) => {
  if (current) removeRing(current.where.id);
});

// A call that starts while the initial data loads may be missing from it, so the data ends only earlier rings.
let ringingBeforeResync: string[] = [];
onResync(() => {
  ringingBeforeResync = [...ringing.keys()];
});
onInitialData(({ calls, serverTime, user }) => {
  for (const groupId of ringingBeforeResync.splice(0)) {
    const running = calls.find(({ directMessageGroupId }) => directMessageGroupId === groupId);
    if (!running) markMissed(groupId);
    else if (running.users.some(({ id }) => id === user.id)) removeRing(groupId);
  }
  for (const { directMessageGroupId: groupId, users, ringingSince } of calls) {
    if (!groupId || !users[0] || !ringingSince || isRinging(groupId)) continue;
    const starter = { displayName: null, avatarUrl: null, ...users[0] };
    void startRing(groupId, starter, Date.parse(serverTime) - Date.parse(ringingSince));
  }
});
