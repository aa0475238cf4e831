import { effect, signal } from "@preact/signals";
import { call, ownCaller } from "../state/call";
import { go } from "../state/route";
import { command, on } from "../wire/connection";
import { importRoom } from "./join";

/** The state of the recording of the user's shared screen. "filling": there is nothing to show yet. */
export type Replay = "off" | "filling" | "ready";

export const replay = signal<Replay>("off");
/** Whether the call page shows the recording, so that the user can cut a clip from it. */
export const cutting = signal(false);

/** Whether the server can record the shared screen. It stores the video as it arrives, which must be H.264. */
export function isRecordable() {
  const codec = ownCaller()?.screenCodec;
  return call.value?.where.kind === "channel" && (!codec || /h264/i.test(codec));
}

/** Starts the recording: from now on the server keeps the last minutes of the shared screen. */
export async function startReplay() {
  const { ownScreen } = await importRoom();
  const screen = ownScreen();
  const where = call.value?.where;
  if (!screen || !where) return;
  replay.value = "filling";
  const tracks = { videoTrackId: screen.video, audioTrackId: screen.audio };
  try {
    await command("replay.start", { channelId: where.id, roomName: where.id, ...tracks });
  } catch (reason) {
    replay.value = "off";
    throw reason;
  }
}

export async function stopReplay() {
  replay.value = "off";
  cutting.value = false;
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
on("egressSegmentsReady", () => {
  replay.value = "ready";
});
on("replayBufferStopped", replayEnded);
on("replayBufferFailed", replayEnded);
effect(() => {
  if (!ownCaller()?.screen) replayEnded(); // the server ends the recording with the shared screen
});
