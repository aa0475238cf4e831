import { computed, signal } from "@preact/signals";

/** The user's settings for calls in this browser. */
export interface Preference {
  /** The ids of the chosen devices; undefined: the default device of the system. */
  audioinput?: string;
  audiooutput?: string;
  videoinput?: string;
  /** When the microphone is on: "voice": while it is loud enough, "key": while a key is down. */
  mode: "voice" | "key";
  /** The key for the mode "key", as in KeyboardEvent.code, or a mouse button: "Mouse4". */
  key: string;
  /** How long the microphone stays on after the key is released. */
  releaseDelayMs: number;
  /** How loud the microphone must be in the mode "voice", from 0 (it is always on) to 100. */
  threshold: number;
  /** Whether the threshold follows the room's noise instead. */
  automaticThreshold: boolean;
  /** From 0 to 2. */
  inputVolume: number;
  echoCancellation: boolean;
  autoGainControl: boolean;
  /** Whether speaking while muted shows a reminder. */
  muteReminder: boolean;
  /** Whether our noise suppressor replaces the browser's. */
  enhancedSuppression: boolean;
  noiseSuppression: boolean;
  /** Whether joining, leaving, muting and deafening make a sound. */
  cues: boolean;
  /** What a shared screen favors: its frame rate or its resolution. */
  streamQuality: "smooth" | "fullHd30" | "fullHd60" | "sharp";
  /** The volumes of single people by their ids, from 0 to 2. Without an entry it is 1. */
  volumes: Record<string, number>;
  /** The same for the audio of their streams. */
  streamVolumes: Record<string, number>;
  /** Multiplies all other volumes. At most 1, because only Chrome plays amplified sound on the chosen speaker. */
  outputVolume: number;
  /** From 0 to 1. The volume of the person who plays a sound multiplies it. */
  soundboardVolume: number;
}

const storageKey = "call";
const stored: Partial<Preference> = JSON.parse(localStorage.getItem(storageKey) ?? "{}");
const defaults: Preference = {
  mode: "voice",
  key: "F8",
  releaseDelayMs: 200,
  threshold: 0,
  // Earlier releases lack this choice. A user who has set a threshold there, or plays music, keeps what they had.
  automaticThreshold: !stored.threshold && stored.noiseSuppression !== false,
  inputVolume: 1,
  echoCancellation: true,
  autoGainControl: true,
  muteReminder: true,
  enhancedSuppression: false,
  noiseSuppression: true,
  cues: true,
  streamQuality: "smooth",
  volumes: {},
  streamVolumes: {},
  outputVolume: 1,
  soundboardVolume: 1,
};

export const preference = signal<Preference>({ ...defaults, ...stored });

export function changePreference(change: Partial<Preference>) {
  preference.value = { ...preference.value, ...change };
  localStorage.setItem(storageKey, JSON.stringify(preference.value));
}

// A tab with outdated settings would transmit without push to talk, and overwrite that choice with its next change.
addEventListener("storage", ({ key, newValue }) => {
  if (key === storageKey && newValue) preference.value = { ...defaults, ...JSON.parse(newValue) };
});

export const suppressions = ["off", "standard", "enhanced"] as const;
type Suppression = (typeof suppressions)[number];

export const suppression = computed((): Suppression => {
  if (!preference.value.noiseSuppression) return "off";
  return preference.value.enhancedSuppression ? "enhanced" : "standard";
});

export const setSuppression = (choice: Suppression) =>
  changePreference({ noiseSuppression: choice !== "off", enhancedSuppression: choice === "enhanced" });

export const volumeOf = (userId: string) => preference.value.volumes[userId] ?? 1;

export const setVolume = (userId: string, volume: number) =>
  changePreference({ volumes: { ...preference.value.volumes, [userId]: volume } });

export const streamVolumeOf = (userId: string) => preference.value.streamVolumes[userId] ?? 1;

export const setStreamVolume = (userId: string, volume: number) =>
  changePreference({ streamVolumes: { ...preference.value.streamVolumes, [userId]: volume } });
