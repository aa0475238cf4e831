import { type LocalParticipant, ParticipantEvent, Track, TrackEvent, type TrackPublication } from "livekit-client";
import { openGate, ownMicrophone } from "./gate";

// The library turns the microphone on when it unmutes it, and when it restarts it: after a reconnect, after another
// device was chosen or the old one was unplugged, and when a phone returns to the page.
const changes = [TrackEvent.Restarted, TrackEvent.Unmuted, TrackEvent.Muted] as const;

/** Keeps the gate on the user's microphone, whatever the library does with it. Returns a function that ends this. */
export function keepMicrophoneGated(me: LocalParticipant): () => void {
  let microphone: Track | undefined;
  let closeGate: (() => void) | undefined;
  const renewGate = () => {
    closeGate?.();
    const stream = microphone?.mediaStreamTrack;
    closeGate = stream && !microphone?.isMuted ? openGate(stream) : undefined;
    ownMicrophone.value = stream;
  };
  const follow = (next: Track | undefined) => {
    for (const change of changes) {
      microphone?.off(change, renewGate);
      next?.on(change, renewGate);
    }
    microphone = next;
    renewGate();
  };
  const handleSender = (_: RTCRtpSender, track: Track) => track.source === Track.Source.Microphone && follow(track);
  const handleUnpublished = ({ source }: TrackPublication) => source === Track.Source.Microphone && follow(undefined);
  me.on(ParticipantEvent.LocalSenderCreated, handleSender); // earlier than the first sound can reach the others
  me.on(ParticipantEvent.LocalTrackUnpublished, handleUnpublished);
  follow(me.getTrackPublication(Track.Source.Microphone)?.track);
  return () => {
    me.off(ParticipantEvent.LocalSenderCreated, handleSender);
    me.off(ParticipantEvent.LocalTrackUnpublished, handleUnpublished);
    follow(undefined);
  };
}
