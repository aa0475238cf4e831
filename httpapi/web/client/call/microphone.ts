import { computed } from "@preact/signals";
import { LocalAudioTrack, type Room, Track } from "livekit-client";
import { toast } from "../parts/toast";
import { muted, silenced } from "../state/call";
import { explainDevice, recordings } from "../state/capture";
import { text } from "../text";
import { type Input, isTesting, openInput } from "./input";
import { remindWhenMuted } from "./mute-reminder";

const isOn = computed(() => !muted.value && !silenced.value && !isTesting.value && recordings.value === 0);

/** Sends the user's voice to a call while they aren't muted. Returns a function that ends this. */
export function publishMicrophone(room: Room): () => void {
  let input: Input | undefined;
  let track: LocalAudioTrack | undefined;
  let hasEnded = false;

  const fail = (reason: unknown) => {
    if (hasEnded || !isOn.value) return;
    muted.value = true;
    toast(explainDevice(reason, text.call.noMicrophone), "error");
  };
  const turnOn = async () => {
    input ??= openInput(fail);
    await input.setRunning(true);
    if (hasEnded || !isOn.value) return;
    // The library stops the track when the server takes the permission to speak away.
    if (track?.mediaStreamTrack.readyState === "live") return void (await track.unmute());
    room.startAudio().catch(() => undefined); // a page with a microphone may play sound; if not, the room reports it
    track = new LocalAudioTrack(input.newTrack());
    await publish(room, track);
  };
  const turnOff = () => Promise.all([track?.mute(), input?.setRunning(false)]);

  const unsubscribe = isOn.subscribe((on) => void (on ? turnOn() : turnOff()).catch(fail));
  const stopReminding = remindWhenMuted();
  return () => {
    hasEnded = true;
    stopReminding();
    unsubscribe();
    track?.stop();
    input?.close();
  };
}

async function publish(room: Room, track: LocalAudioTrack) {
  try {
    // Browsers report the track of an audio context as stereo, which would cost bandwidth.
    await room.localParticipant.publishTrack(track, { source: Track.Source.Microphone, forceStereo: false });
  } catch (reason) {
    track.stop(); // so that unmuting publishes a new one
    throw reason;
  }
}
