// The gate runs on the audio thread, because browsers slow down the timers of tabs in the background.

/** The gate stays open for this long after a loud sound, so that it doesn't close between words. */
const holdSeconds = 0.35;
/** Opening or closing faster would click. */
const fadeSeconds = 0.005;
const averageSeconds = 0.02;
const reportSeconds = 0.05;

/**
 * Turns a power into a level from 0 to 100. Quiet rooms are at -60 dB, voices above -40.
 * @param {number} power
 */
const levelOf = (power) => Math.max(0, Math.min(100, (10 * Math.log10(power) + 70) * 1.6));

/** Lets sound through while it's enabled and the level reaches the threshold. It reports the level to the page. */
class Gate extends AudioWorkletProcessor {
  static parameterDescriptors = [
    { name: "enabled", defaultValue: 0 },
    { name: "threshold", defaultValue: 100 },
  ];

  power = 0;
  peak = 0;
  gain = 0;
  openUntil = 0;
  reportAt = 0;

  /**
   * @param {[Float32Array[]]} inputs
   * @param {[[Float32Array]]} outputs
   * @param {Record<string, Float32Array>} parameters
   */
  process([[input]], [[output]], { enabled, threshold }) {
    const level = this.measure(input ?? output); // without a microphone: the output, which is still silent
    if (!enabled?.[0]) this.openUntil = 0;
    else if (level >= (threshold?.[0] ?? 100)) this.openUntil = currentTime + holdSeconds;
    const isOpen = currentTime < this.openUntil;

    const step = (isOpen ? 1 : -1) / (fadeSeconds * sampleRate);
    for (let i = 0; i < output.length; i++) {
      this.gain = Math.max(0, Math.min(1, this.gain + step));
      output[i] = (input?.[i] ?? 0) * this.gain;
    }
    this.report(level, isOpen);
    return true;
  }

  /** @param {Float32Array} samples */
  measure(samples) {
    const weight = 1 / (averageSeconds * sampleRate);
    // The offset keeps silence out of the subnormal numbers, which are slow.
    for (const sample of samples) this.power += (sample * sample + 1e-12 - this.power) * weight;
    return levelOf(this.power);
  }

  /** @type {(level: number, isOpen: boolean) => void} */
  report(level, isOpen) {
    this.peak = Math.max(this.peak, level);
    if (currentTime < this.reportAt) return;
    this.port.postMessage({ level: Math.floor(this.peak), isOpen });
    this.peak = 0;
    this.reportAt = currentTime + reportSeconds;
  }
}

registerProcessor("gate", Gate);
