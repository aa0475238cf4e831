import { signal } from "@preact/signals";
import { type RemoteAudioTrack, type RemoteParticipant, Track } from "livekit-client";
import { deafened } from "../state/call";
import { preference, streamVolumeOf, volumeOf } from "../state/call-preference";

const { ScreenShareAudio, Unknown: Soundboard } = Track.Source;

/** On iOS, only the buttons of the device change the volume of a media element. */
const elementsIgnoreVolume = CSS.supports("selector(:volume-locked)") && new Audio().matches(":volume-locked");

/** Sounds go through this audio context if a media element can't play them at their volume. */
let amplifier: (AudioContext & { setSinkId?: (id: string) => Promise<void> }) | undefined;
/** Whether the amplifier runs. Browsers start it only after the user has clicked or pressed a key. */
const isAmplifierRunning = signal(false);

/** Creates the amplifier. It begins to run when the user clicks or presses a key. */
function startAmplifier() {
  const context = new AudioContext();
  amplifier = context;
  context.onstatechange = () => {
    isAmplifierRunning.value = context.state === "running";
  };
  for (const gesture of ["click", "keydown", "touchend"]) addEventListener(gesture, () => context.resume()); // phones suspend it again
  setAmplifierOutput(preference.peek().audiooutput);
}

/** Plays a person at the volumes that the user has set. Call it in an effect, which also runs when the amplifier starts. */
export function applyVolumes({ identity, audioTrackPublications }: RemoteParticipant) {
  const output = deafened.value ? 0 : preference.value.outputVolume;
  const voice = volumeOf(identity);
  const bySource: Partial<Record<Track.Source, number>> = {
    [ScreenShareAudio]: streamVolumeOf(identity),
    [Soundboard]: voice * preference.value.soundboardVolume,
  };
  for (const { source, audioTrack } of audioTrackPublications.values())
    setVolume(audioTrack as RemoteAudioTrack | undefined, output * (bySource[source] ?? voice));
}

function setVolume(sound: RemoteAudioTrack | undefined, volume: number) {
  if (!sound) return;
  sound.mediaStreamTrack.enabled = volume > 0; // works everywhere, and at once
  const needsAmplifier = volume > 1 || (elementsIgnoreVolume && volume > 0 && volume < 1);
  if (needsAmplifier && !amplifier) startAmplifier();
  const amplified = needsAmplifier && isAmplifierRunning.value;
  for (const element of sound.attachedElements) element.onvolumechange = amplified ? () => keepMuted(element) : null;
  // A media element fails with a volume above 1. So the amplifier is connected before the volume rises, and removed
  // after it falls.
  if (amplified) sound.setAudioContext(amplifier);
  sound.setVolume(amplified ? volume : Math.min(1, volume));
  if (!amplified) sound.setAudioContext(undefined);
}

/** The library unmutes all elements when the microphone starts. On iOS, an amplified sound would then play twice. */
function keepMuted(element: HTMLMediaElement) {
  element.muted = true;
}

/** Plays amplified voices on the chosen speaker, if the browser supports it. */
export const setAmplifierOutput = (speaker = "") => amplifier?.setSinkId?.(speaker).catch(() => undefined);
