import { effect, signal } from "@preact/signals";
import { toastUntilSeen } from "../parts/toast";
import { call, ownCaller } from "../state/call";
import { untilInSync } from "../state/initial-data";
import { go } from "../state/route";
import { text } from "../text";
import { command, on, onResync, read } from "../wire/connection";
import { importRoom } from "./join";
import { callSignal } from "./resume";

/** The state of the recording of the user's shared screen. "filling": there is nothing to show yet. */
export type Replay = "off" | "filling" | "ready";

export const replay = signal<Replay>("off");
/** Whether the call page shows the recording, so that the user can cut a clip from it. */
export const cutting = signal(false);
/** Whether the recording should start again after an interruption. */
export const wantsReplay = callSignal("replay", false);

/** The IDs of the newest recording and of the one before, whose end may be reported late. */
let sessionId: string | undefined;
let replacedId: string | undefined;

/** Whether the server can record the shared screen. It stores the video as it arrives, which must be H.264. */
export function isRecordable() {
  const codec = ownCaller()?.screenCodec;
  return call.value?.where.kind === "channel" && (!codec || /h264/i.test(codec));
}

const isSharing = () => call.value?.state === "connected" && !!ownCaller()?.screen;

/** Starts the recording: from now on the server keeps the last minutes of the shared screen. */
export async function startReplay() {
  const { ownScreen } = await importRoom();
  const screen = ownScreen();
  const where = call.value?.where;
  if (!screen || !where) return;
  replay.value = "filling";
  wantsReplay.value = true;
  replacedId = sessionId;
  const tracks = { videoTrackId: screen.video, audioTrackId: screen.audio };
  try {
    ({ sessionId } = await command("replay.start", { channelId: where.id, roomName: where.id, ...tracks }));
  } catch (reason) {
    replay.value = "off";
    if (isSharing()) wantsReplay.value = false;
    throw reason;
  }
}

export async function stopReplay() {
  wantsReplay.value = false;
  replayEnded();
  await command("replay.stop", {});
}

/** Starts the recording, or shows it if it is running. */
export async function startOrShowReplay() {
  if (replay.value === "off") return startReplay();
  cutting.value = true;
  go("/call");
}

const replayEnded = () => {
  replay.value = "off";
  cutting.value = false;
};

const isInterrupted = () => wantsReplay.value && replay.value === "off" && isSharing();

/** Starts the recording again if an interruption has ended it. */
export async function resumeReplay() {
  await untilInSync();
  if (!isInterrupted()) return;
  await startReplay().then(
    () => toastUntilSeen(text.call.replayRestarted),
    () => toastUntilSeen(text.call.replayFailed),
  );
}

/** A server that shuts down ends the recording up to this long before the call drops, in ms. */
const shutdownMs = 3000;

function endedByServer(ended: { sessionId?: string }) {
  if (replay.value === "off" || ended.sessionId === replacedId) return;
  replayEnded();
  setTimeout(() => {
    if (!isInterrupted()) return;
    wantsReplay.value = false;
    toastUntilSeen(text.call.replayFailed);
  }, shutdownMs);
}

function markReady() {
  if (replay.value === "filling") replay.value = "ready";
}

/** Makes up for events that the client has missed. */
async function checkReplay() {
  const checked = { sessionId };
  const { hasActiveSession, totalSegments } = await read("replay.info", {});
  if (!hasActiveSession) endedByServer(checked);
  else if (totalSegments && checked.sessionId !== replacedId) markReady();
}

on("egressSegmentsReady", markReady);
on("replayBufferStopped", endedByServer);
on("replayBufferFailed", endedByServer);
onResync(() => {
  if (replay.peek() !== "off") checkReplay().catch(() => undefined); // the next resync checks again
});
effect(() => {
  if (!ownCaller()?.screen) replayEnded(); // the server ends the recording with the shared screen
});
