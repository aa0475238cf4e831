import { loadCode } from "../parts/code";
import { toastFailure } from "../parts/toast";
import { type Call, call, cameraOn, joinFailure } from "../state/call";
import type { Conversation } from "../state/conversation";
import { isLoggingOut, loginEnded } from "../state/me";
import { go } from "../state/route";
import { notify, onResync } from "../wire/connection";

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

// After a reload the client joins its call again. It does not if the page was closed and the browser restores it later.
const storageKey = "call";
const longestReloadMs = 20_000;
// `left` is when the page was left, in ms since 1970.
const interrupted = JSON.parse(sessionStorage.getItem(storageKey) ?? "null") as (Call & { left: number }) | null;
sessionStorage.removeItem(storageKey);
addEventListener("pagehide", () => {
  if (call.value) sessionStorage.setItem(storageKey, JSON.stringify({ ...call.value, left: Date.now() }));
});
if (interrupted && Date.now() - interrupted.left < longestReloadMs)
  onResync(() => {
    const { where, community, since, left } = interrupted;
    interrupted.left = 0;
    if (left && !call.value) join(where, { communityId: community, since }).catch(() => undefined); // the page shows it
  });

/** Starts or stops sharing the screen. The browser lets the user choose which screen or window. */
export const toggleScreen = async () => (await importRoom()).toggleScreen();

/** Lets the browser play sound. Browsers allow this only in a click handler. */
export const allowSound = async () => (await importRoom()).allowSound();
