import { computed, signal } from "@preact/signals";
import type { LocalVideoTrack, RemoteVideoTrack } from "livekit-client";
import type { Action } from "../sdk/types";
import { mediaDevices } from "../wire/secure";
import type { Conversation } from "./conversation";
import { lacks } from "./permission";

/** The call that the user is in. "lost": the connection broke, and the client connects again. */
export interface Call {
  where: Conversation;
  /** The community of the voice channel; undefined in direct messages. */
  community?: string;
  /** When the user joined, in ms since 1970. */
  since: number;
  state: "connecting" | "connected" | "lost";
}

export type VideoTrack = LocalVideoTrack | RemoteVideoTrack;

/** A person in the call, as the media server reports it. */
export interface Caller {
  id: string;
  muted: boolean;
  /** Whether the person shares a screen. */
  sharing: boolean;
  hasCamera: boolean;
  /** The IDs of the users whose streams the person watches. */
  watching: readonly string[];
  /** The videos, while they are on. Someone else's camera arrives once its tile shows, their screen while the user watches it. */
  camera?: VideoTrack;
  screen?: VideoTrack;
  /** The codec of the shared screen: "video/H264". */
  screenCodec?: string;
}

export const call = signal<Call | undefined>(undefined);
/** Why the user couldn't join a call or return to it, for call/failure.tsx. Without a reason, the page lacks HTTPS. */
export const joinFailure = signal<{ attempt: Call; reason?: unknown }>();
/** Everybody in the call, the user himself last. */
export const callers = signal<readonly Caller[]>([]);
/** The ids of the people who are speaking. */
export const speaking = signal<ReadonlySet<string>>(new Set());
/** Whether the user may not speak: a moderator has muted him, or he is timed out. */
export const silenced = signal(false);
/** Why nobody has answered the user's call in direct messages, as a text to show; empty while it rings. */
export const unansweredReason = signal("");
/** Whether the browser plays no sound until the user clicks. */
export const soundBlocked = signal(false);

// The user's choices. call/room.ts applies them to the current call and to the next ones.
export const muted = signal(localStorage.getItem("muted") === "yes");
export const deafened = signal(false);
export const cameraOn = signal(false);
muted.subscribe((isMuted) => localStorage.setItem("muted", isMuted ? "yes" : "no"));

/** Mutes or unmutes the user. Unmuting also ends deafening, because a user who speaks wants to hear the answers. */
export function toggleMuted() {
  muted.value = deafened.value ? false : !muted.value;
  if (!muted.value) deafened.value = false;
}

// Every tab has a mute button, which must show and control the microphone of a call in any of them.
addEventListener("storage", ({ key }) => {
  if (key === "muted" && localStorage.getItem(key) === (muted.value ? "no" : "yes")) toggleMuted();
});

export const mutedBeforeDeafening = signal(false);

/** Starts or ends deafening: the user hears nobody, and nobody hears him. */
export function toggleDeafened() {
  if (!deafened.value) mutedBeforeDeafening.value = muted.value;
  deafened.value = !deafened.value;
  muted.value = deafened.value || mutedBeforeDeafening.value;
}

/** Whether the user lacks a permission in the voice channel of their call. In direct messages everything is allowed. */
export function lacksInCall(permission: Action): boolean {
  const { where, community } = call.value ?? {};
  return !!where && !!community && lacks(permission, { id: where.id, communityId: community });
}

/** Whether this device can share its screen; phones can't. */
export const canShareScreen = !!mediaDevices && "getDisplayMedia" in mediaDevices;

/** The user's own entry in `callers`, while he is in a call. */
export const ownCaller = () => callers.value.at(-1);

/** Whether a reload would interrupt a call. One that is still connecting loses nothing, and may need the newer code. */
export const isInCall = computed(() => !!call.value && call.value.state !== "connecting");
