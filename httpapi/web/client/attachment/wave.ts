/** The waveform of a sound: how loud its parts are, from 0 to 1, and its length in seconds. */
export interface Wave {
  bars: number[];
  seconds: number;
}

/** Larger files have no waveform, in bytes. */
const maxSize = 4_000_000;
/** A low sample rate in Hz saves memory, and is enough for the volume. */
const sampleRate = 8000;

/**
 * Computes the waveform of a sound at a URL or in a file; undefined if the sound is too large. `count` is the number of
 * parts.
 */
export async function waveOf(source: string | Blob, size: number, count: number): Promise<Wave | undefined> {
  if (size > maxSize) return undefined;
  const bytes = await (typeof source === "string" ? await fetch(source) : source).arrayBuffer();
  const sound = await new OfflineAudioContext(1, 1, sampleRate).decodeAudioData(bytes);
  const samples = sound.getChannelData(0);
  const samplesPerPart = Math.max(1, Math.floor(samples.length / count));
  const peaks = Array.from({ length: count }, (_, i) => {
    let peak = 0;
    for (let k = i * samplesPerPart; k < (i + 1) * samplesPerPart; k++)
      peak = Math.max(peak, Math.abs(samples[k] ?? 0));
    return peak;
  });
  const loudest = Math.max(...peaks, 0.01);
  return { bars: peaks.map((peak) => peak / loudest), seconds: sound.duration };
}
