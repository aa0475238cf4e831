import { type RemoteParticipant, type Room, RoomEvent, Track } from "livekit-client";
import { speaking } from "../state/call";

const pollMs = 250;
const audibleLevel = 0.005;

/** The media server measures only microphones, so this reads the level of the soundboard track's last packet. */
const isPlayingSound = (participant: RemoteParticipant) =>
  participant
    .getTrackPublication(Track.Source.Unknown)
    ?.track?.receiver?.getSynchronizationSources()
    .some(({ audioLevel = 0 }) => audioLevel > audibleLevel);

/** Keeps `speaking` up to date with who speaks or plays a sound. Returns a function that ends this. */
export function followSpeakers(room: Room) {
  const update = () => {
    const ids = new Set(
      [
        // The library still reports people as speaking who have left while they spoke.
        ...room.activeSpeakers.filter((speaker) => speaker.isLocal || room.remoteParticipants.has(speaker.identity)),
        ...[...room.remoteParticipants.values()].filter(isPlayingSound),
      ].map(({ identity }) => identity),
    );
    if ([...ids].join() !== [...speaking.peek()].join()) speaking.value = ids;
  };
  const timer = setInterval(update, pollMs);
  room.on(RoomEvent.ActiveSpeakersChanged, update);
  return () => {
    clearInterval(timer);
    room.off(RoomEvent.ActiveSpeakersChanged, update);
  };
}
