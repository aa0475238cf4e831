import { maxWaveformLevels } from "../sdk/limits";
import type { Memo } from "../sdk/types";

/** The client doesn't decode larger files, in bytes. */
const maxSize = 4_000_000;
/** A low sample rate in Hz saves memory, and is enough for the volume. */
const sampleRate = 8000;

/** Divides samples into equal parts, and returns the peak of each. Samples repeat if there are too few. */
export function peaksOf(samples: ArrayLike<number>, count: number): number[] {
  const startOf = (part: number) => Math.floor((part * samples.length) / count);
  return Array.from({ length: count }, (_, part) => {
    const end = Math.max(startOf(part) + 1, startOf(part + 1));
    let peak = 0;
    for (let i = startOf(part); i < end; i++) peak = Math.max(peak, Math.abs(samples[i] ?? 0));
    return peak;
  });
}

/** Describes a sound by its samples, or by their peaks. The loudest part gets the full height, unless all is silent. */
export function describeSound(samples: ArrayLike<number>, seconds: number): Memo {
  const peaks = peaksOf(samples, Math.min(samples.length, maxWaveformLevels));
  const loudest = Math.max(...peaks, 0.01);
  const levels = peaks.map((peak) => Math.round((255 * peak) / loudest));
  return { durationMs: Math.round(1000 * seconds), waveform: btoa(String.fromCharCode(...levels)) };
}

/** The heights of the bars that show a waveform, from 0 to 1. */
export const barsOf = (waveform: string, count: number) =>
  peaksOf(
    Array.from(atob(waveform), (level) => level.charCodeAt(0) / 255),
    count,
  );

/** Decodes and describes audio that came without a waveform; undefined if it's too large. */
export async function measureSound(source: string | Blob, size: number): Promise<Memo | undefined> {
  if (size > maxSize) return undefined;
  const bytes = await (typeof source === "string" ? await fetch(source) : source).arrayBuffer();
  const sound = await new OfflineAudioContext(1, 1, sampleRate).decodeAudioData(bytes);
  return describeSound(sound.getChannelData(0), sound.duration);
}
