import { nameWithTime } from "../attachment/file-type";
import { createMp3Encoder, mp3Type } from "../attachment/mp3";
import { describeSound, peaksOf } from "../attachment/wave";
import { toast } from "../parts/toast";
import type { Memo } from "../sdk/types";
import { preference } from "../state/call-preference";
import { capture, explainDevice, recordings } from "../state/capture";
import { text } from "../text";
import { addWorklet } from "../wire/secure";
import captureUrl from "./capture.worklet.js";

// MP3, because every browser plays it. MediaRecorder offers only Opus in Firefox and on Linux, and whether an iPhone
// plays that depends on its version and the container. A constant bitrate lets players seek exactly without an index.
const format = { channels: 1, bitrate: 64, outputSampleRate: 44_100 } as const;
const maxSeconds = 20 * 60;

export interface Recorded {
  file: File;
  memo: Memo;
}

/**
 * Records the microphone until `stop` is aborted, the microphone is unplugged or the time is up. It returns undefined
 * if nothing was recorded, or if the reason to stop is "discard".
 */
export async function record(stop: AbortSignal, onProgress: (seconds: number) => void): Promise<Recorded | undefined> {
  // iOS records only in this type of session. If it stayed, later sounds would play quietly through the earpiece.
  const { audioSession = { type: "" } } = navigator as { audioSession?: { type: string } };
  audioSession.type = "play-and-record";
  try {
    return await recordMicrophone(stop, onProgress);
  } finally {
    audioSession.type = "auto";
  }
}

async function recordMicrophone(stop: AbortSignal, onProgress: (seconds: number) => void) {
  const microphone = await capture("audio", preference.value.audioinput).catch(
    (reason) => void toast(explainDevice(reason, text.device.noMicrophone), "error"),
  );
  if (!microphone) return undefined;
  if (microphone.isFallback) toast(text.device.usingDefault);
  const context = new AudioContext(); // after the microphone, which permits it to start, and can change the rate on iOS
  context.resume().catch(() => undefined); // Safari may create it suspended; this fails if it closes first
  recordings.value++;
  try {
    return await encode(context.createMediaStreamSource(new MediaStream([microphone.track])), stop, onProgress);
  } finally {
    microphone.track.stop();
    void context.close();
    recordings.value--;
  }
}

/** Encodes while it records, so that a long message needs little memory and is ready when it ends. */
async function encode(source: MediaStreamAudioSourceNode, stop: AbortSignal, onProgress: (seconds: number) => void) {
  const { context, mediaStream } = source;
  const [encoder] = await Promise.all([createMp3Encoder(), addWorklet(context, captureUrl)]);
  if (stop.aborted) return undefined;
  encoder.configure({ ...format, sampleRate: context.sampleRate });
  const tap = new AudioWorkletNode(context, "capture", { channelCount: 1, channelCountMode: "explicit" });
  source.connect(tap).connect(context.destination); // its output is silent, but keeps it running

  const frames: BlobPart[] = [];
  const peaks: number[] = [];
  let seconds = 0;
  onProgress(0); // so that the user can stop even if no samples arrive
  await new Promise<unknown>((end) => {
    stop.addEventListener("abort", end);
    mediaStream.getTracks()[0]?.addEventListener("ended", end);
    tap.port.onmessage = ({ data: samples }: MessageEvent<Float32Array>) => {
      frames.push(encoder.encode([samples]).slice()); // the encoder reuses its buffer
      peaks.push(...peaksOf(samples, 1));
      seconds += samples.length / context.sampleRate;
      onProgress(Math.floor(seconds));
      if (seconds >= maxSeconds) end(undefined);
    };
  });
  tap.port.onmessage = null;
  if (stop.reason === "discard") return undefined;
  if (seconds === 0) return void toast(text.device.noMicrophone, "error");
  const file = new File([...frames, encoder.finalize().slice()], nameWithTime(text.message.memo, "mp3"), {
    type: mp3Type,
  });
  return { file, memo: describeSound(peaks, seconds) };
}
