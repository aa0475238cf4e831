import { computed, effect } from "@preact/signals";
import { loadCode } from "../parts/code";
import { toastFailure, toastUntilSeen } from "../parts/toast";
import { systemClock } from "../sdk/clock";
import { type Call, call, cameraOn, deafened, joinFailure, muted, mutedBeforeDeafening } from "../state/call";
import type { Conversation } from "../state/conversation";
import { onInitialData } from "../state/initial-data";
import { isLoggingOut, loginEnded, phase } from "../state/me";
import { go } from "../state/route";
import { text } from "../text";
import { notify } from "../wire/connection";
import { type InterruptedCall, takeInterruptedCall } from "./resume";

// Loaded only for calls, because the library for them is larger than the rest of the client.
export const importRoom = () => loadCode(() => import("./room"));

interface JoinOptions {
  communityId?: string;
  /** Whether to turn the camera on. */
  camera?: boolean;
  /** When the user has joined the call, in ms since 1970. */
  since?: number;
}

/** Joins the call of a conversation, and leaves the current one. A voice channel needs the id of its community. */
export async function join(where: Conversation, { communityId, camera = false, since = Date.now() }: JoinOptions = {}) {
  if (call.value?.where.id === where.id) return;
  const attempt: Call = { where, community: communityId, since, state: "connecting" };
  joinFailure.value = isSecureContext ? undefined : { attempt };
  if (!isSecureContext) return;
  announceLeaving();
  call.value = attempt;
  cameraOn.value = camera;
  try {
    const { joinRoom } = await importRoom();
    if (call.value?.where === where) await joinRoom(where);
  } catch (reason) {
    if (call.value?.where.id === where.id) call.value = undefined;
    joinFailure.value = { attempt, reason };
  }
}

/** Starts or joins the call of a DM, and opens its page. */
export function joinAndOpen(groupId: string, { camera = false } = {}) {
  join({ kind: "group", id: groupId }, { camera }).catch(toastFailure);
  if (call.value) go("/call");
}

/** Lets the others see at once that the user leaves, and frees their place in a channel with a user limit. */
function announceLeaving() {
  const { where } = call.value ?? {};
  if (where?.kind === "channel") notify("voice.leave", { channelId: where.id });
  else if (where) notify("voice.leaveGroup", { dmGroupId: where.id });
}

/** Leaves the current call. */
export async function leave() {
  announceLeaving();
  call.value = undefined;
  await (await importRoom()).leaveRoom();
}

// The login page shows no call, and the server may be unable to end it.
for (const ending of [isLoggingOut, loginEnded])
  ending.subscribe((is) => is && call.value && leave().catch(toastFailure));

// No one expects a microphone or camera to start when the browser restores a closed page, or after a long outage.
const longestReloadMs = 20_000;
const longestOutageMs = 120_000;

/** Joins the call again after a reload. */
function resume(interrupted: InterruptedCall) {
  const { where, community, since, left, camera } = interrupted;
  if (performance.timeOrigin - left > longestReloadMs || Date.now() - left > longestOutageMs)
    return void toastUntilSeen(text.call.removed);
  deafened.value = !!interrupted.deafened && muted.value; // another tab may have unmuted
  mutedBeforeDeafening.value = !!interrupted.mutedBeforeDeafening;
  const isLate = Date.now() - left > longestReloadMs; // the page has shown no call meanwhile
  if (isLate) {
    muted.value = true;
    toastUntilSeen(text.call.rejoiningMuted);
  }
  join(where, { communityId: community, since, camera: camera && !isLate }).catch(toastFailure);
}

onInitialData(({ user }) => {
  const interrupted = takeInterruptedCall();
  if (interrupted && !call.peek() && (interrupted.userId ?? user.id) === user.id) resume(interrupted);
});
phase.subscribe((current) => current === "out" && takeInterruptedCall());

/** A page that wakes up would otherwise reconnect with its microphone, camera and screen, even days later. */
function leaveAfterSleep() {
  call.value = undefined; // so that `leave` announces nothing: the user may have joined on another device
  leave().catch(toastFailure);
  toastUntilSeen(text.call.removed);
}

addEventListener("pageshow", ({ persisted }) => persisted && call.value && leaveAfterSleep());

const hasCall = computed(() => !!call.value);
effect(() => {
  if (!hasCall.value) return;
  let awakeAt = Date.now();
  return systemClock.every(500, () => {
    if (Date.now() - awakeAt > longestOutageMs) leaveAfterSleep();
    awakeAt = Date.now();
  });
});

/** Starts or stops sharing the screen. The browser lets the user choose which screen or window. */
export const toggleScreen = async () => (await importRoom()).toggleScreen();

/** Lets the browser play sound. Browsers allow this only in a click handler. */
export const allowSound = async () => (await importRoom()).allowSound();
