import { type Participant, type Room, Track } from "livekit-client";
import { type Caller, callers, muted, silenced, type VideoTrack } from "../state/call";
import { recordings } from "../state/capture";
import { parseWatching } from "./metadata";

const { Camera, ScreenShare } = Track.Source;

/** Updates `callers` from the state of the media server. */
export function updateCallers(room: Room) {
  const others = [...room.remoteParticipants.values()].sort(
    (a, b) => Number(a.joinedAt ?? 0) - Number(b.joinedAt ?? 0),
  );
  callers.value = [...others, room.localParticipant].map(callerOf);
}

/** What the client shows about a participant. */
const callerOf = (participant: Participant): Caller => ({
  id: participant.identity,
  // The user's own microphone takes a moment to start, so his choice counts instead of its state.
  muted: participant.isLocal ? muted.value || silenced.value || recordings.value > 0 : !participant.isMicrophoneEnabled,
  hasCamera: participant.isCameraEnabled,
  watching: parseWatching(participant.metadata),
  camera: participant.isCameraEnabled ? videoOf(participant, Camera) : undefined,
  sharing: !!participant.getTrackPublication(ScreenShare),
  screen: videoOf(participant, ScreenShare),
  screenCodec: participant.getTrackPublication(ScreenShare)?.mimeType,
});

const videoOf = (participant: Participant, source: Track.Source) =>
  participant.getTrackPublication(source)?.videoTrack as VideoTrack | undefined;
