import { computed, signal } from "@preact/signals";
import type { Room } from "livekit-client";
import type { Sound } from "../sdk/types";
import { call, deafened, lacksInCall, silenced } from "../state/call";
import { preference } from "../state/call-preference";
import { audioOf, playAudio } from "../state/sound";
import { SoundboardTrack } from "./soundboard-track";
import { playOnSpeaker } from "./speaker";

const currentRoom = signal<Room | undefined>(undefined);
let track: SoundboardTrack | undefined;

/** The sound that the user is playing, from their click until it ends. */
export const playing = signal<{ soundId: string; stop: AbortController } | undefined>(undefined);

/** Why the user can't play sounds now. The media server enforces "forbidden" and "silenced". */
export const obstacle = computed(() => {
  if (lacksInCall("READ_SOUNDBOARD_SOUND")) return "forbidden";
  if (silenced.value) return "silenced";
  if (deafened.value) return "deafened";
  return currentRoom.value && call.value?.state === "connected" ? undefined : "disconnected";
});

/** Lets the user play sounds into a call. Returns a function that ends this. */
export function connectSoundboard(room: Room) {
  currentRoom.value = room;
  const stopWatching = obstacle.subscribe((reason) => reason && stopSound());
  return () => {
    stopWatching();
    stopSound();
    void track?.context.close();
    currentRoom.value = track = undefined;
  };
}

function usableTrack() {
  if (obstacle.value || !currentRoom.value) return undefined;
  track ??= new SoundboardTrack(currentRoom.value);
  return track;
}

/** Publishes the track while the user still chooses a sound. If that fails, playSound tries again and reports it. */
export const prepareSoundboard = () =>
  usableTrack()
    ?.ready()
    .catch(() => undefined);

/** Plays a sound for everyone in the call, in place of the user's previous sound. Safari needs a click to call it. */
export async function playSound(sound: Sound) {
  stopSound();
  const to = usableTrack();
  if (!to) return;
  const stop = new AbortController();
  playing.value = { soundId: sound.id, stop };
  const output = new GainNode(to.context);
  output.connect(to.input);
  try {
    const [audio] = await Promise.all([audioOf(sound), to.ready(), monitor(output, to.context, stop.signal)]);
    await playAudio(audio, output, stop.signal);
  } catch (reason) {
    if (!stop.signal.aborted) throw reason;
  } finally {
    output.disconnect();
    if (!stop.signal.aborted) stopSound();
  }
}

export function stopSound() {
  playing.peek()?.stop.abort();
  playing.value = undefined;
}

/** Lets the user hear their own sound. It takes a media element, because only Chrome lets a context choose the speaker. */
function monitor(sound: AudioNode, context: AudioContext, stop: AbortSignal) {
  const volume = new GainNode(context);
  const destination = new MediaStreamAudioDestinationNode(context);
  sound.connect(volume).connect(destination);
  const stopFollowing = preference.subscribe(({ soundboardVolume, outputVolume }) => {
    volume.gain.value = soundboardVolume * outputVolume;
  });
  const element = new Audio();
  element.srcObject = destination.stream;
  const release = () => {
    stopFollowing();
    volume.disconnect();
    element.srcObject = null;
  };
  stop.addEventListener("abort", () => setTimeout(release, 1000)); // the end is still on its way to the speaker
  return playOnSpeaker(element);
}
