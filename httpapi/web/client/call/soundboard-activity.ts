import { RemoteAudioTrack, type Room, RoomEvent, Track } from "livekit-client";

const intervalMs = 500;
/** In one interval, a sound takes about 3,000 bytes, and silence a few. */
const minSoundBytes = 400;

/**
 * Returns the live set of the other participants who are playing a sound. The media server detects speakers only on
 * microphones, so this goes by the data that arrives, which works for every client and at every volume.
 */
export function watchSoundPlayers(room: Room, onChange: () => void): ReadonlySet<string> {
  const players = new Set<string>();
  const update = (id: string, isPlaying: boolean) => {
    if (isPlaying === players.has(id)) return;
    if (isPlaying) players.add(id);
    else players.delete(id);
    onChange();
  };
  room.on(RoomEvent.TrackSubscribed, async (track, publication, { identity }) => {
    if (publication.source !== Track.Source.Unknown || !(track instanceof RemoteAudioTrack)) return;
    let before: number | undefined;
    while (publication.track === track) {
      const received = (await track.getReceiverStats().catch(() => undefined))?.bytesReceived ?? 0;
      update(identity, received - (before ?? received) >= minSoundBytes);
      before = received;
      await new Promise((resolve) => setTimeout(resolve, intervalMs));
    }
    update(identity, false);
  });
  return players;
}
