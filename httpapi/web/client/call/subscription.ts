import { type RemoteTrack, type RemoteTrackPublication, type Room, RoomEvent, Track } from "livekit-client";
import { callers } from "../state/call";
import { shownPeople } from "./shown-people";
import { watched } from "./watching";

const { Camera, ScreenShare, ScreenShareAudio } = Track.Source;

function wants({ kind, source, isDesired }: RemoteTrackPublication, senderId: string) {
  // The media server checks only the source, so a muted user could otherwise pass off a voice as a video.
  if (kind === Track.Kind.Audio && (source === Camera || source === ScreenShare)) return false;
  // The library pauses a camera that goes out of sight. Resuming it is quicker than subscribing again.
  if (source === Camera) return isDesired || shownPeople.value.includes(senderId);
  return (source !== ScreenShare && source !== ScreenShareAudio) || watched.value.includes(senderId);
}

/**
 * Subscribes to every track of a call, except the streams that the user doesn't watch and the cameras that they haven't
 * seen. The media server remembers the subscriptions of a user whom a moderator has deafened. Returns a function that
 * ends this.
 */
export function keepSubscribed(room: Room) {
  const sendChanges = () => subscribe(room, { repeat: false });
  const sendAll = () => subscribe(room, { repeat: true }); // a broken connection may have lost a change
  room.on(RoomEvent.Reconnected, sendAll);
  room.on(RoomEvent.TrackSubscribed, pauseUnlessShown);
  const stops = [watched, shownPeople, callers].map((state) => state.subscribe(sendChanges)); // new tracks change callers
  return () => {
    for (const stop of stops) stop();
    room.off(RoomEvent.Reconnected, sendAll);
    room.off(RoomEvent.TrackSubscribed, pauseUnlessShown);
  };
}

/** The library reliably pauses only a video that has had an element. A tile gets a second to attach its own. */
function pauseUnlessShown(track: RemoteTrack) {
  if (track.kind !== Track.Kind.Video) return;
  setTimeout(() => track.attachedElements.length === 0 && track.detach(track.attach()), 1000);
}

function subscribe(room: Room, { repeat }: { repeat: boolean }) {
  for (const { identity, trackPublications } of room.remoteParticipants.values())
    for (const track of trackPublications.values()) {
      const isWanted = wants(track, identity);
      if (repeat || track.isDesired !== isWanted) track.setSubscribed(isWanted);
    }
}
