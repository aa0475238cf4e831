import { type LocalParticipant, ParticipantEvent } from "livekit-client";
import { deafened } from "../state/call";
import type { Conversation } from "../state/conversation";
import { throttled } from "../state/throttle";
import { connectionState, notify } from "../wire/connection";

const { TrackMuted, TrackUnmuted, LocalTrackPublished, LocalTrackUnpublished } = ParticipantEvent;
const trackChanges = [TrackMuted, TrackUnmuted, LocalTrackPublished, LocalTrackUnpublished] as const;

/** The media server must learn of a change before the server asks it. */
const delayMs = 200;
const intervalMs = 1000;

/** Tells the server about changes that people outside a voice channel's call see. Returns a function that ends this. */
export function hintChanges(me: LocalParticipant, { kind, id: channelId }: Conversation): () => void {
  let isActive = kind === "channel";
  const soon = (send: () => void) => throttled(() => isActive && send(), delayMs, intervalMs);
  const hintTracks = soon(() => notify("voice.refresh", { channelId }));
  const hintDeafened = soon(() => notify("voice.deafen", { channelId, isDeafened: deafened.value }));
  const stops = [deafened.subscribe(hintDeafened), connectionState.subscribe(hintDeafened)]; // it is dropped while offline
  for (const change of trackChanges) me.on(change, hintTracks);
  return () => {
    isActive = false;
    for (const stop of stops) stop();
    for (const change of trackChanges) me.off(change, hintTracks);
  };
}
