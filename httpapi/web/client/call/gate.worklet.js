// The gate runs on the audio thread, because browsers slow down the timers of tabs in the background.

/** The gate stays open for this long after a loud sound, so that it doesn't close between words. */
const holdSeconds = 0.35;
/** Opening or closing faster would click. */
const fadeSeconds = 0.005;
const reportSeconds = 0.05;
/** Speech has a pause within this time, in which only the room is heard. */
const phraseSeconds = 2;
/** Keystrokes and clicks are shorter. */
const syllableSeconds = 0.12;
/** How far a voice is above the noise floor, in levels. This is 7.5 dB. */
const margin = 12;
/** The range of the automatic threshold. Whatever is louder passes, such as a long note. */
const automatic = { min: 20, max: 52 };

/** @type {(value: number, min: number, max: number) => number} */
const clamp = (value, min, max) => Math.max(min, Math.min(max, value));

/**
 * Turns a power into a level from 0 to 100. Quiet rooms are at -60 dB, voices above -40.
 * @param {number} power
 */
const levelOf = (power) => clamp((10 * Math.log10(power) + 70) * 1.6, 0, 100);

/** Follows the level of a sound, and its noise floor: the lowest level of the last few seconds. */
class Meter {
  power = 0;
  lowest = 100;
  lowestBefore = 0;
  seconds = 0;

  /** @param {number} averageSeconds */
  constructor(averageSeconds) {
    this.weight = 1 / (averageSeconds * sampleRate);
  }

  get floor() {
    return Math.min(this.lowest, this.lowestBefore);
  }

  /** @param {Float32Array | undefined} samples */
  measure(samples) {
    if (!samples) return 0;
    // The offset keeps silence out of the subnormal numbers, which are slow.
    for (const sample of samples) this.power += (sample * sample + 1e-12 - this.power) * this.weight;
    const level = levelOf(this.power);
    this.lowest = Math.min(this.lowest, level);
    this.seconds += samples.length / sampleRate;
    if (this.seconds > phraseSeconds) [this.lowestBefore, this.lowest, this.seconds] = [this.lowest, level, 0];
    return level;
  }
}

/** Tells speech from typing, coughs and steady noise: it has several syllables in a row. */
class SpeechDetector {
  meter = new Meter(0.005);
  quietAt = 0;
  syllableAt = 0;
  syllables = 0;

  /** @param {Float32Array | undefined} samples */
  detect(samples) {
    if (!samples || currentTime - this.syllableAt > phraseSeconds) this.syllables = 0;
    // The minimum leaves out voices across the room.
    if (this.meter.measure(samples) < Math.max(automatic.max, this.meter.floor + 1.5 * margin)) {
      const loudSeconds = currentTime - this.quietAt;
      if (loudSeconds > syllableSeconds && loudSeconds < phraseSeconds) {
        this.syllables++;
        this.syllableAt = currentTime;
      }
      this.quietAt = currentTime;
    }
    return this.syllables >= 3;
  }
}

/**
 * Lets its first input through while it's enabled and the level reaches the threshold; a negative threshold follows the
 * noise floor. The second input is the muted microphone, which never reaches the output. It reports on both to the page.
 */
class Gate extends AudioWorkletProcessor {
  static parameterDescriptors = [
    { name: "enabled", defaultValue: 0 },
    { name: "threshold", defaultValue: 100 },
    { name: "volume", defaultValue: 1 },
  ];

  meter = new Meter(0.02);
  detector = new SpeechDetector();
  peak = 0;
  gain = 0;
  openUntil = 0;
  reportAt = 0;

  /**
   * @param {[Float32Array[], Float32Array[]]} inputs
   * @param {[[Float32Array]]} outputs
   * @param {Record<string, Float32Array>} parameters
   */
  process([[input], [mutedInput]], [[output]], parameters) {
    const level = this.meter.measure(input);
    const chosen = parameters.threshold?.[0] ?? 100;
    const threshold = chosen < 0 ? clamp(this.meter.floor + margin, automatic.min, automatic.max) : chosen;
    if (!parameters.enabled?.[0]) this.openUntil = 0;
    else if (level >= threshold) this.openUntil = currentTime + holdSeconds;
    const isOpen = currentTime < this.openUntil;

    const step = (isOpen ? 1 : -1) / (fadeSeconds * sampleRate);
    const volume = parameters.volume?.[0] ?? 1;
    for (let i = 0; i < output.length; i++) {
      this.gain = clamp(this.gain + step, 0, 1);
      output[i] = clamp((input?.[i] ?? 0) * this.gain * volume, -1, 1);
    }
    this.report(level, threshold, isOpen, this.detector.detect(mutedInput));
    return true;
  }

  /** @type {(level: number, threshold: number, isOpen: boolean, speaksMuted: boolean) => void} */
  report(level, threshold, isOpen, speaksMuted) {
    this.peak = Math.max(this.peak, level);
    if (currentTime < this.reportAt) return;
    this.port.postMessage({ level: Math.floor(this.peak), threshold, isOpen, speaksMuted });
    this.peak = 0;
    this.reportAt = currentTime + reportSeconds;
  }
}

registerProcessor("gate", Gate);
