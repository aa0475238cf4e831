import { effect, signal } from "@preact/signals";
import { preference } from "./preference";

/** The user's microphone during a call. */
export const ownMicrophone = signal<MediaStreamTrack>();

/**
 * Turns the microphone on and off while the user is not muted: by a key, or by how loud it is. The others do not see
 * this as muting. Returns a function that ends it.
 */
export function openGate(microphone: MediaStreamTrack): () => void {
  return effect(() => {
    const { mode, key, threshold } = preference.value;
    if (mode === "key") return gateByKey(microphone, key);
    if (threshold > 0) return gateByLevel(microphone, threshold);
    microphone.enabled = true;
    return undefined;
  });
}

/** Turns the microphone on while a key is down. */
function gateByKey(microphone: MediaStreamTrack, key: string) {
  const controller = new AbortController();
  const untilClosed = { signal: controller.signal };
  const turnOff = () => {
    microphone.enabled = false;
  };
  turnOff();
  addEventListener(
    "keydown",
    (event) => {
      if (event.code !== key || isWriting(event)) return;
      event.preventDefault();
      microphone.enabled = true;
    },
    untilClosed,
  );
  addEventListener("keyup", (event) => event.code === key && turnOff(), untilClosed);
  addEventListener("blur", turnOff, untilClosed); // the user may release the key in another window
  return () => controller.abort();
}

/** Whether a key types text. Keys such as F8 or Control never do. */
const isWriting = (event: KeyboardEvent) =>
  event.key.length === 1 && (event.target as Element).matches?.("input, textarea, [contenteditable=true]");

/**
 * The microphone stays on for this time after the user was loud enough, so that a pause between words does not turn it
 * off.
 */
const holdMs = 350;

/** Turns the microphone on while it is louder than the threshold. */
function gateByLevel(microphone: MediaStreamTrack, threshold: number) {
  let loudAt = 0;
  microphone.enabled = false; // until the first measurement
  return measure(microphone, (level) => {
    if (level >= threshold) loudAt = Date.now();
    microphone.enabled = Date.now() - loudAt < holdMs;
  });
}

/**
 * Calls back twenty times a second with the volume of a microphone, from 0 to 100, until the returned function is
 * called.
 */
export function measure(microphone: MediaStreamTrack, onLevel: (level: number) => void): () => void {
  const copy = microphone.clone(); // while the original is disabled, it has no sound to measure
  copy.enabled = true;
  const context = new AudioContext();
  const analyser = new AnalyserNode(context, { fftSize: 1024 });
  context.createMediaStreamSource(new MediaStream([copy])).connect(analyser);
  const samples = new Float32Array(analyser.fftSize);
  // In background pages timers run only once a second. Timers in workers are not slowed down.
  const script = URL.createObjectURL(new Blob(["setInterval(postMessage, 50, 0)"], { type: "text/javascript" }));
  const timer = new Worker(script);
  timer.onmessage = () => {
    analyser.getFloatTimeDomainData(samples);
    const power = samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length;
    const decibels = 10 * Math.log10(power + 1e-10);
    // Quiet rooms are at -60 decibels, voices above -40.
    onLevel(Math.max(0, Math.min(100, (decibels + 70) * 1.6)));
  };
  return () => {
    timer.terminate();
    URL.revokeObjectURL(script);
    copy.stop();
    void context.close();
  };
}
