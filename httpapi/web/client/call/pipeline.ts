import { computed, effect, signal } from "@preact/signals";
import { toast } from "../parts/toast";
import { preference, suppression } from "../state/call-preference";
import { capture } from "../state/capture";
import { text } from "../text";
import { pendingWork } from "../wire/pending-work";
import { mediaDevices } from "../wire/secure";
import { createGate, mono, mutedInput } from "./gate";

/** Whether a microphone feeds the pipeline. */
export const isCapturing = signal(false);
/** Whether the browser's noise suppression stands in for the enhanced one. */
export const suppressorFailed = signal(false);

/** The microphone waits this long for the suppressor's files, in ms. */
const suppressorTimeoutMs = 15_000;
const resumeTimeoutMs = 5000;

/** The preferences that require opening the device again when they change. */
const setup = computed(() => {
  const { audioinput, echoCancellation, autoGainControl } = preference.value;
  return [suppression.value, audioinput, echoCancellation, autoGainControl].join();
});

/**
 * The path of the user's voice: device, noise suppressor, gate, output. Only the gate leads to the output, so nothing
 * gets through unprocessed while the parts before it load or change.
 */
export class Pipeline {
  readonly #context = createContext();
  readonly #output = new MediaStreamAudioDestinationNode(this.#context, mono);
  readonly #closed = new AbortController();
  readonly #onFailure: (reason: unknown) => void;
  #gate?: AudioNode;
  #suppressor?: AudioNode;
  #device?: { track: MediaStreamTrack; source: AudioNode; next: AudioNode; setup: string };
  #isRunning = false;
  #resumeTimer?: number;
  /** Updates run one after another, so that two never open a device each. */
  #lastUpdate = Promise.resolve();

  constructor(onFailure: (reason: unknown) => void) {
    this.#onFailure = onFailure;
    const { signal } = this.#closed;
    const stop = effect(() => {
      setup.value;
      suppressorFailed.value = false; // a new choice tries again
      void this.#update();
    });
    signal.addEventListener("abort", stop);
    mediaDevices?.addEventListener("devicechange", () => this.#followDevices(), { signal });
    // Phones suspend the context and take the microphone away, for example for a phone call.
    for (const name of ["click", "keydown", "touchend"]) addEventListener(name, () => this.#resume(), { signal });
    this.#context.onstatechange = () => this.#resume();
    const recover = () => (!document.hidden && this.#device?.track.muted ? this.#reopen() : this.#resume());
    document.addEventListener("visibilitychange", recover, { signal });
  }

  /** Returns a new track with the output. The caller stops it. */
  newTrack = () => this.#output.stream.clone().getTracks()[0] as MediaStreamTrack;

  /** Starts or pauses the sound. The device stays open in a pause, because Bluetooth headsets would switch modes. */
  setRunning(isRunning: boolean) {
    this.#isRunning = isRunning;
    return this.#update();
  }

  close() {
    this.#isRunning = false;
    this.#closed.abort();
    this.#closeDevice();
    void this.#context.close();
  }

  #update() {
    this.#lastUpdate = this.#lastUpdate
      .then(() => this.#apply())
      .catch((reason) => {
        if (this.#isRunning) this.#onFailure(reason);
      });
    return this.#lastUpdate;
  }

  async #apply() {
    if (this.#device?.setup !== setup.value) this.#closeDevice();
    if (this.#isRunning && !this.#device) await this.#openDevice();
    if (!this.#device || !this.#gate) return;
    const { source, next } = this.#device;
    source.disconnect();
    if (this.#isRunning) source.connect(next);
    else source.connect(this.#gate, 0, mutedInput);
    isCapturing.value = this.#isRunning;
    this.#resume(); // browsers allow this without a click once the page has a microphone
  }

  async #openDevice() {
    const { signal } = this.#closed;
    const wanted = { ...preference.value, setup: setup.value, suppression: suppression.value };
    this.#gate ??= await createGate(this.#context, signal);
    this.#gate.connect(this.#output);
    const suppressor = wanted.suppression === "enhanced" ? await this.#loadSuppressor() : undefined;
    signal.throwIfAborted();
    suppressor?.connect(this.#gate);
    const { track, isFallback } = await capture("audio", wanted.audioinput, {
      noiseSuppression: wanted.suppression !== "off" && !suppressor, // two in a row damage the voice
      echoCancellation: wanted.echoCancellation,
      autoGainControl: wanted.autoGainControl,
    });
    if (signal.aborted) return track.stop();
    if (isFallback) toast(text.device.usingDefault);
    track.onended = () => this.#reopen();
    const source = this.#context.createMediaStreamSource(new MediaStream([track]));
    this.#device = { track, source, next: suppressor ?? this.#gate, setup: wanted.setup };
  }

  #closeDevice() {
    if (!this.#device) return;
    this.#device.source.disconnect();
    this.#device.track.stop();
    this.#device = undefined;
    isCapturing.value = false;
  }

  #reopen() {
    this.#closeDevice();
    void this.#update();
  }

  /** Switches when the chosen microphone is plugged in again, or the system has a new default. */
  async #followDevices() {
    const all = (await mediaDevices?.enumerateDevices())?.filter(({ kind }) => kind === "audioinput");
    const best = all?.find(({ deviceId }) => deviceId === preference.value.audioinput) ?? all?.[0];
    if (this.#device && best?.groupId !== this.#device.track.getSettings().groupId) this.#reopen();
  }

  async #loadSuppressor() {
    if (this.#suppressor || suppressorFailed.value) return this.#suppressor;
    try {
      const suppressor = await Promise.race([
        pendingWork.track(import("./suppressor")).then(({ createSuppressor }) => createSuppressor(this.#context)),
        new Promise<never>((_, reject) => setTimeout(reject, suppressorTimeoutMs)),
      ]);
      suppressor.onprocessorerror = () => {
        this.#dropSuppressor();
        this.#reopen();
      };
      this.#suppressor = suppressor;
    } catch {
      this.#dropSuppressor();
    }
    return this.#suppressor;
  }

  #dropSuppressor() {
    if (this.#closed.signal.aborted) return;
    this.#suppressor = undefined;
    suppressorFailed.value = true;
    toast(text.device.suppressorFailed, "error");
  }

  #resume() {
    const isStalled = () => this.#isRunning && !!this.#device && this.#context.state !== "running";
    if (!isStalled()) return;
    this.#context.resume().catch(() => undefined); // more often it never settles, so the timer reports both
    clearTimeout(this.#resumeTimer);
    this.#resumeTimer = setTimeout(() => isStalled() && toast(text.device.suspended, "error"), resumeTimeoutMs);
  }
}

/** Returns a context with a sample rate that suits the suppressor, if the browser allows one. */
function createContext() {
  // The suppressor works in bursts, for which the smallest buffers are too short.
  const options = { latencyHint: "balanced" } as const;
  const native = new AudioContext(options);
  if (native.sampleRate === 44100 || native.sampleRate === 48000) return native;
  const resampled = new AudioContext({ ...options, sampleRate: 48000 });
  try {
    resampled.createMediaStreamSource(native.createMediaStreamDestination().stream);
  } catch {
    void resampled.close(); // older versions of Firefox don't resample a microphone
    return native;
  }
  void native.close();
  return resampled;
}
