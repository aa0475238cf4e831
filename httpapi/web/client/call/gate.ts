import { effect, signal } from "@preact/signals";
import { loadCode } from "../parts/code";
import { preference } from "../state/call-preference";
import { addWorklet } from "../wire/secure";
import workletUrl from "./gate.worklet.js";
import { isTalking, listenForTalkKey } from "./push-to-talk";

const silence = { level: 0, threshold: 0, isOpen: false, speaksMuted: false };

/** How loud the microphone is after noise suppression, from 0 to 100, and what the gate makes of it. */
export const reading = signal(silence);

/** The gate only listens for speech on this input, and lets none of it through. */
export const mutedInput = 1;
const automatic = -1;

/** Makes a node mix stereo down, so that a microphone on either channel is heard in both ears. */
export const mono = { channelCount: 1, channelCountMode: "explicit" } as const;

/** Returns the node that applies push to talk, input sensitivity and volume, until `closed` aborts. It starts closed. */
export async function createGate(context: AudioContext, closed: AbortSignal): Promise<AudioNode> {
  // A context that was closed meanwhile is no sign of outdated code, for which loadCode reloads the page.
  await loadCode(async () => closed.aborted || addWorklet(context, workletUrl));
  closed.throwIfAborted();
  const gate = new AudioWorkletNode(context, "gate", { ...mono, numberOfInputs: 2, outputChannelCount: [1] });
  gate.port.onmessage = ({ data }) => {
    reading.value = data;
  };
  const set = (name: string, value: number) => {
    const parameter = gate.parameters.get(name);
    if (parameter) parameter.value = value;
  };
  const stop = effect(() => {
    const { mode, threshold, automaticThreshold, inputVolume } = preference.value;
    set("enabled", Number(mode === "voice" || isTalking.value));
    if (mode === "key") set("threshold", 0);
    else set("threshold", automaticThreshold ? automatic : threshold);
    set("volume", inputVolume);
  });
  listenForTalkKey(closed);
  closed.addEventListener("abort", () => {
    stop();
    gate.port.close();
    reading.value = silence;
  });
  return gate;
}
