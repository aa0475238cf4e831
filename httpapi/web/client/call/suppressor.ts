import { GtcrnWorkletNode, loadGtcrn } from "@sapphi-red/web-noise-suppressor";
import modelUrl from "@sapphi-red/web-noise-suppressor/gtcrn.wasm";
import workletUrl from "@sapphi-red/web-noise-suppressor/gtcrnWorklet.js";
import { addWorklet } from "../wire/secure";
import { mono } from "./gate";
import rateUrl from "./rate.worklet.js";

/** Returns a node that removes noise from speech. It lasts as long as its context, and is idle without an input. */
export async function createSuppressor(context: AudioContext): Promise<AudioWorkletNode> {
  const [wasmBinary] = await Promise.all([
    loadGtcrn({ url: modelUrl }),
    addWorklet(context, workletUrl),
    context.sampleRate === 44100 && addWorklet(context, rateUrl),
  ]);
  // If the worklet can't start, it stays silent without an error. So the causes are ruled out here.
  if (![16000, 44100, 48000].includes(context.sampleRate)) throw new RangeError("unsupported sample rate");
  await WebAssembly.compile(wasmBinary);
  return Object.assign(new GtcrnWorkletNode(context, { maxChannels: 1, wasmBinary }), mono);
}
