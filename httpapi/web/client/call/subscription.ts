import { type Room, RoomEvent, Track, type TrackPublication } from "livekit-client";
import { callers } from "../state/call";
import { watched } from "./watching";

const { Camera, ScreenShare, ScreenShareAudio } = Track.Source;

function wants({ kind, source }: TrackPublication, senderId: string) {
  // The media server checks only the source, so a muted user could otherwise pass off a voice as a video.
  if (kind === Track.Kind.Audio && (source === Camera || source === ScreenShare)) return false;
  return (source !== ScreenShare && source !== ScreenShareAudio) || watched.value.includes(senderId);
}

/**
 * Subscribes to every track of a call, except the streams that the user doesn't watch. The media server remembers the
 * subscriptions of a user whom a moderator has deafened. Returns a function that ends this.
 */
export function keepSubscribed(room: Room) {
  const sendChanges = () => subscribe(room, { repeat: false });
  const sendAll = () => subscribe(room, { repeat: true }); // a broken connection may have lost a change
  room.on(RoomEvent.Reconnected, sendAll);
  const stops = [watched.subscribe(sendChanges), callers.subscribe(sendChanges)]; // each new track changes callers
  return () => {
    for (const stop of stops) stop();
    room.off(RoomEvent.Reconnected, sendAll);
  };
}

function subscribe(room: Room, { repeat }: { repeat: boolean }) {
  for (const { identity, trackPublications } of room.remoteParticipants.values())
    for (const track of trackPublications.values()) {
      const isWanted = wants(track, identity);
      if (repeat || track.isDesired !== isWanted) track.setSubscribed(isWanted);
    }
}
