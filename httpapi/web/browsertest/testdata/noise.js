// Generates noise, and compares noisy speech before and after noise suppression. See noise_test.go.
globalThis.noiseLab = (rate) => {
  let speech, input, delayed;
  const frame = rate / 100;
  const decibels = (ratio) => 10 * Math.log10(ratio);
  const dot = (a, b) => a.reduce((sum, sample, i) => sum + sample * b[i], 0);
  const power = (samples) => dot(samples, samples) / samples.length + 1e-14;
  const minus = (a, b) => a.map((sample, i) => sample - b[i]);
  const times = (samples, factor) => samples.map((sample) => sample * factor);
  const gainFor = (samples, level) => Math.sqrt(10 ** (level / 10) / power(samples));

  /** Returns a generator of numbers between 0 and 1 (Park and Miller's). */
  const seeded = (state) => () => (state = (state * 48271) % 2147483647) / 2147483647;

  /** About seven keystrokes per second. Each press and release is a burst of noise with two resonances. */
  function keyboard(length) {
    const random = seeded(1), samples = new Float32Array(length);
    const click = (start, strength) => {
      const thud = 250 + 400 * random(), ring = 2000 + 2500 * random();
      for (let i = 0; i < 0.06 * rate; i++) {
        const t = i / rate, wave = (hertz) => Math.sin(2 * Math.PI * hertz * t);
        const sample = (2 * random() - 1) * Math.exp(-t / 0.004) + 0.5 * wave(ring) * Math.exp(-t / 0.005) + 0.3 * wave(thud) * Math.exp(-t / 0.01);
        samples[Math.floor(start * rate) + i] += strength * sample;
      }
    };
    for (let t = 0; t < length / rate; t += 0.08 + 0.12 * random()) {
      click(t, 0.6 + 0.4 * random());
      click(t + 0.05 + 0.03 * random(), 0.2 + 0.2 * random());
    }
    return samples;
  }

  /** The rush of air, mostly below 500 Hz, and the hum of the blades. */
  function fan(length) {
    const random = seeded(2);
    let rush = 0;
    return Float32Array.from({ length }, (_, i) => {
      const hiss = 2 * random() - 1, phase = (2 * Math.PI * 140 * i) / rate;
      rush += 0.06 * (hiss - rush);
      return rush + 0.02 * hiss + 0.04 * Math.sin(phase) + 0.02 * Math.sin(2 * phase);
    });
  }

  const noises = { keyboard, fan };

  /** Returns two functions that cut a signal down to where the speech is loud, and to its pauses. */
  function sections(speech) {
    const part = (samples, n) => samples.subarray(n * frame, (n + 1) * frame);
    const powers = Array.from({ length: Math.floor(speech.length / frame) - 10 }, (_, n) => power(part(speech, n)));
    const floor = Math.max(...powers) / 1000;
    const where = (wanted) => (samples) => {
      const frames = [...powers.keys()].filter(wanted), kept = new Float32Array(frames.length * frame);
      frames.forEach((n, i) => kept.set(part(samples, n), i * frame));
      return kept;
    };
    return {
      spoken: where((n) => powers[n] > floor),
      paused: where((n) => n >= 10 && powers.slice(n - 10, n + 10).every((p) => p <= floor)),
    };
  }

  /** Mixes speech (a WAV file in base64) with a noise, at levels in dBFS. Returns the length in seconds. */
  async function mix(wav, noiseName, speechLevel = -26, noiseLevel = -36) {
    const file = Uint8Array.from(atob(wav), (character) => character.charCodeAt(0));
    const recording = (await new OfflineAudioContext(1, 1, rate).decodeAudioData(file.buffer)).getChannelData(0);
    speech = times(recording, gainFor(sections(recording).spoken(recording), speechLevel));
    const noise = noises[noiseName](speech.length), gain = gainFor(noise, noiseLevel);
    input = speech.map((sample, i) => sample + gain * noise[i]);
    return input.length / rate;
  }

  /** Sends the mix through the client's suppressor, as fast as the CPU allows. */
  async function suppress(moduleUrl) {
    const context = new OfflineAudioContext(1, input.length, rate);
    const suppressor = await (await import(moduleUrl)).createSuppressor(context);
    const buffer = context.createBuffer(1, input.length, rate), analyser = context.createAnalyser();
    buffer.copyToChannel(input, 0);
    const source = new AudioBufferSourceNode(context, { buffer });
    source.connect(suppressor).connect(analyser).connect(context.destination);
    source.start();
    // Its first sound is the only sign that the suppressor has started. Until then, rendering takes small steps.
    for (let step = 0; step < 10; step++)
      context.suspend((step * 768) / rate).then(async () => {
        const latest = new Float32Array(analyser.fftSize);
        analyser.getFloatTimeDomainData(latest);
        if (!latest.some(Boolean)) await new Promise((resolve) => setTimeout(resolve, 100 * 2 ** step));
        await context.resume();
      });
    delayed = (await context.startRendering()).getChannelData(0);
  }

  /** Returns by how many samples the output lags, up to 80 ms. */
  function delayOf(speech, output) {
    const matches = Array.from({ length: 8 * frame }, (_, lag) => {
      let sum = 0;
      for (let i = 0; i < speech.length - lag; i += 53) sum += speech[i] * output[i + lag];
      return sum;
    });
    return matches.indexOf(Math.max(...matches));
  }

  /** Returns the figures of the type noiseFigures in noise_test.go. */
  function compare() {
    const { spoken, paused } = sections(speech);
    const delay = delayOf(speech, delayed), output = delayed.subarray(delay), clean = spoken(speech);
    // The scale-invariant signal-to-distortion ratio counts damage to the speech as noise.
    const clarity = (heard) => {
      const voice = times(clean, dot(heard, clean) / dot(clean, clean));
      return decibels(power(voice) / power(minus(heard, voice)));
    };
    return {
      inPauses: decibels(power(paused(input)) / power(paused(output))),
      duringSpeech: clarity(spoken(output)) - clarity(spoken(input)),
      speechLevel: decibels(power(spoken(output)) / power(clean)),
      delayMs: (1000 * delay) / rate,
    };
  }

  /** Sends the mix to an input of the client's gate, twice, so that it knows the room. Returns gateFigures of the second time. */
  async function gate(workletUrl, inputIndex) {
    const context = new OfflineAudioContext(1, 2 * input.length, rate);
    await context.audioWorklet.addModule(workletUrl);
    const node = new AudioWorkletNode(context, "gate", { numberOfInputs: 2, outputChannelCount: [1], parameterData: { enabled: 1, threshold: -1 } });
    const reports = [], expected = Math.floor(context.length / rate / 0.055);
    const reported = new Promise((resolve) => (node.port.onmessage = ({ data }) => reports.push(data) === expected && resolve()));
    const buffer = context.createBuffer(1, input.length, rate);
    buffer.copyToChannel(input, 0);
    const source = new AudioBufferSourceNode(context, { buffer, loop: true });
    source.connect(node, 0, inputIndex).connect(context.destination);
    source.start();
    const output = (await context.startRendering()).getChannelData(0).subarray(input.length);
    await reported;
    const share = (samples) => samples.filter(Boolean).length / samples.length;
    return {
      speech: share(sections(speech).spoken(output)),
      noise: share(output.subarray(0, rate)), // the recording starts with a pause
      reminds: reports.some(({ speaksMuted }) => speaksMuted),
    };
  }

  return { mix, suppress, compare, gate };
};
