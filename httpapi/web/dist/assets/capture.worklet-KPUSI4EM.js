/** Samples in a message to the page: about 40 ms. A multiple of the 128 that a worklet gets at a time. */
const blockSize = 2048;

/** Passes the samples of its input to the page. */
class Capture extends AudioWorkletProcessor {
  block = new Float32Array(blockSize);
  filled = 0;

  /** @param {Float32Array[][]} inputs */
  process(inputs) {
    const samples = inputs[0]?.[0] ?? [];
    this.block.set(samples, this.filled);
    this.filled += samples.length;
    if (this.filled === blockSize) {
      this.port.postMessage(this.block); // copies it
      this.filled = 0;
    }
    return true;
  }
}

registerProcessor("capture", Capture);
