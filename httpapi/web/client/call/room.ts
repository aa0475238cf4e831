import { effect } from "@preact/signals";
import { DisconnectReason, type LocalParticipant, Room, RoomEvent, Track } from "livekit-client";
import { toast, toastUntilSeen } from "../parts/toast";
import { Failure } from "../sdk/failure";
import {
  call,
  callers,
  cameraOn,
  joinFailure,
  lacksInCall,
  muted,
  silenced,
  soundBlocked,
  speaking,
} from "../state/call";
import type { Conversation } from "../state/conversation";
import { text } from "../text";
import { notify, read } from "../wire/connection";
import "./answer";
import { changePreference, preference } from "../state/call-preference";
import { explainDevice } from "../state/capture";
import { announce } from "./announce";
import { updateCallers } from "./callers";
import { connectRoom, isConnecting } from "./connect";
import { watchCues } from "./cue";
import { measureHealth } from "./health";
import { hintChanges } from "./hint";
import { applyVolumes, setAmplifierOutput } from "./loudness";
import { ownMetadata } from "./metadata";
import { publishMicrophone } from "./microphone";
import { isSilent, reconnectPolicy, reconnectWhenSilent } from "./reconnect";
import { capVideo, followStreamQuality, screenOf, toggleScreenOf } from "./screen";
import { watchSoundPlayers } from "./soundboard-activity";
import { connectSoundboard } from "./soundboard-player";
import { keepSubscribed } from "./subscription";

watchCues(announce);

/** The connection to the media server. It exists until the user leaves the call, also while it is broken. */
let currentRoom: Room | undefined;
let stopApplying: (() => void) | undefined;

/** Joins the call of a conversation, and leaves the current one. */
export async function joinRoom(where: Conversation) {
  const left = leaveRoom(); // awaited only once there is a new room, which the user can leave meanwhile
  const { audiooutput, videoinput } = preference.value;
  const newRoom = new Room({
    adaptiveStream: true, // pauses videos that are not in view
    dynacast: true, // does not send videos that nobody watches
    disconnectOnPageLeave: false, // it would also disconnect for a download, or a reload that the user cancels
    videoCaptureDefaults: { deviceId: videoinput },
    audioOutput: { deviceId: audiooutput },
    reconnectPolicy,
  });
  currentRoom = newRoom;
  watchRoom(newRoom, where);
  try {
    await left;
    await connect(newRoom, where);
  } catch (reason) {
    if (currentRoom !== newRoom) return; // the user has left before it connected
    await leaveRoom();
    throw reason;
  }
}

/** Leaves the call. */
export async function leaveRoom() {
  const last = currentRoom;
  currentRoom = undefined;
  stopApplying?.();
  stopApplying = undefined;
  callers.value = [];
  speaking.value = new Set();
  silenced.value = soundBlocked.value = false;
  if (last && document.pictureInPictureElement) void closePictureInPicture();
  // The library would stop the camera and the screen only after it has written to a connection that may be stuck.
  for (const { track } of last?.localParticipant.trackPublications.values() ?? []) track?.stop();
  await last?.disconnect();
}

/** Closes the picture-in-picture window of the browser. */
const closePictureInPicture = () => document.exitPictureInPicture().catch(() => undefined);

/** Gets a token from the server, connects to the media server and applies the user's choices. */
async function connect(room: Room, where: Conversation) {
  const payload = { roomId: where.id, identity: "me" }; // the server replaces the identity
  const { token, url, maxVideoBitrate } = await (where.kind === "channel"
    ? read("voice.token", payload)
    : read("voice.tokenGroup", payload));
  if (currentRoom !== room) return;
  capVideo(room, maxVideoBitrate);
  await connectRoom(room, { url, token }, { autoSubscribe: false }).catch(async (failure) => {
    // The media server gives no reason. Asking again does, for example if someone else has just filled the channel.
    if (failure.problem === "refused" && where.kind === "channel") await read("voice.token", payload);
    throw failure;
  });
  if (currentRoom !== room) return void room.disconnect();
  setState(room, "connected");
  refreshMembers(where);
  stopApplying?.();
  stopApplying = applyChoices(room, where);
}

function setState(room: Room, state: "connected" | "lost") {
  if (call.value && currentRoom === room) call.value = { ...call.value, state };
}

/** Makes the server ask the media server now who is in the call. It does so regularly, but less often. */
function refreshMembers({ kind, id }: Conversation) {
  if (kind === "channel") notify("voice.refresh", { channelId: id });
  else notify("voice.refreshGroup", { dmGroupId: id });
}

/**
 * Applies the user's choices (microphone, camera, volumes, deafening) to the call, now and whenever they change.
 * Returns a function that ends this.
 */
function applyChoices(room: Room, where: Conversation) {
  const me = room.localParticipant;
  const refreshTimer = setInterval(refreshMembers, 30_000, where);
  const stopEffects = [
    publishMicrophone(room),
    effect(() => updateCallers(room)), // it reads whether the user is muted
    effect(() => {
      if (lacksInCall("VIDEO")) cameraOn.value = false;
    }),
    effect(() => {
      const on = cameraOn.value;
      me.setCameraEnabled(on).catch((reason) => {
        cameraOn.value = false;
        toastDeviceError(reason, text.call.noCamera);
      });
    }),
    keepSubscribed(room),
    connectSoundboard(room),
    followStreamQuality(me),
    reconnectWhenSilent(room, (state) => setState(room, state)),
    effect(() => {
      callers.value; // runs the effect again when somebody joins
      for (const participant of room.remoteParticipants.values()) applyVolumes(participant);
    }),
    effect(() => {
      if (call.value?.state !== "connected") return; // a broken connection would lose the change
      me.setMetadata(ownMetadata()).catch(() => undefined); // only for display
    }),
    hintChanges(me, where),
    measureHealth(room),
  ];
  return () => {
    clearInterval(refreshTimer);
    for (const end of stopEffects) end();
  };
}

const toastDeviceError = (reason: Error, message: string) => toast(explainDevice(reason, message), "error");

/** Updates the state of the call when the media server reports a change. */
function watchRoom(room: Room, where: Conversation) {
  const update = () => currentRoom === room && updateCallers(room);
  for (const event of [
    RoomEvent.Connected,
    RoomEvent.Reconnected,
    RoomEvent.ParticipantConnected,
    RoomEvent.ParticipantDisconnected,
    RoomEvent.ParticipantMetadataChanged,
    RoomEvent.TrackMuted,
    RoomEvent.TrackUnmuted,
    RoomEvent.TrackPublished,
    RoomEvent.TrackUnpublished,
    RoomEvent.LocalTrackPublished,
    RoomEvent.LocalTrackUnpublished,
  ] as const)
    room.on(event, update);
  room.on(RoomEvent.TrackSubscribed, (track, _, participant) => {
    applyVolumes(participant); // before the sound starts
    if (track.kind === Track.Kind.Audio) track.attach();
    update();
  });
  room.on(RoomEvent.TrackUnsubscribed, (track) => {
    if (track.detach().some((element) => element === document.pictureInPictureElement)) closePictureInPicture();
    update();
  });
  // The library still reports people as speaking who have left or lost their microphone while they spoke.
  const updateSpeaking = () => {
    const speakers = room.activeSpeakers.filter(
      (speaker) => speaker.isMicrophoneEnabled && (speaker.isLocal || room.remoteParticipants.has(speaker.identity)),
    );
    speaking.value = new Set([...speakers.map(({ identity }) => identity), ...soundPlayers]);
  };
  const soundPlayers = watchSoundPlayers(room, () => currentRoom === room && updateSpeaking());
  for (const event of [
    RoomEvent.ActiveSpeakersChanged,
    RoomEvent.ParticipantDisconnected,
    RoomEvent.TrackSubscribed,
    RoomEvent.TrackUnmuted,
    RoomEvent.TrackUnpublished,
    RoomEvent.LocalTrackUnpublished,
  ] as const)
    room.on(event, updateSpeaking);
  room.on(RoomEvent.AudioPlaybackStatusChanged, () => {
    soundBlocked.value = !room.canPlaybackAudio;
  });
  room.on(RoomEvent.ParticipantPermissionsChanged, (_, participant) => {
    if (participant === currentRoom?.localParticipant) checkPermission(room.localParticipant);
  });
  room.on(RoomEvent.Connected, () => currentRoom === room && checkPermission(room.localParticipant));
  room.on(RoomEvent.SignalReconnecting, () => setState(room, "lost"));
  room.on(RoomEvent.Reconnecting, () => setState(room, "lost"));
  room.on(RoomEvent.Reconnected, () => {
    if (!isSilent(room)) setState(room, "connected");
    refreshMembers(where);
  });
  room.on(RoomEvent.Disconnected, (reason) => currentRoom === room && void rejoin(room, where, reason));
}

/** Finds out whether the user may use his microphone. */
function checkPermission(me: LocalParticipant) {
  const allowedSources = me.permissions?.canPublishSources ?? []; // empty: all sources are allowed
  const isSilenced =
    me.permissions?.canPublish === false || (allowedSources.length > 0 && !allowedSources.includes(microphoneSource));
  if (silenced.value && !isSilenced) {
    muted.value = true; // the others must not hear the user before he knows it
    toastUntilSeen(text.call.mayspeak, "speaking");
  }
  silenced.value = isSilenced;
}
const microphoneSource = 2; // TrackSource.MICROPHONE in LiveKit's protocol; the library does not export it

/** The reasons after which the client does not join again, with what it informs the user. */
const finalReasons: Partial<Record<DisconnectReason, () => string>> = {
  [DisconnectReason.DUPLICATE_IDENTITY]: () => text.call.elsewhere,
  [DisconnectReason.PARTICIPANT_REMOVED]: () => text.call.removed,
  [DisconnectReason.ROOM_DELETED]: () => text.call.removed,
};

/** Waits for the event "voiceMoved" (moderated.ts), which the removal from the media server can overtake. */
const waitForMove = () => new Promise((resolve) => setTimeout(resolve, 3000));

/** Joins the call again with a new token after the connection has ended, unless the user must not return. */
async function rejoin(room: Room, where: Conversation, reason: DisconnectReason = DisconnectReason.UNKNOWN_REASON) {
  const explanation = finalReasons[reason];
  if (explanation) {
    if (reason === DisconnectReason.PARTICIPANT_REMOVED && where.kind === "channel") await waitForMove();
    if (currentRoom !== room) return;
    call.value = undefined;
    await leaveRoom();
    return void toastUntilSeen(explanation());
  }
  if (isConnecting(room)) return; // the caller of `connect` handles the failure
  setState(room, "lost");
  stopApplying?.();
  stopApplying = undefined;
  while (currentRoom === room) {
    try {
      return await connect(room, where);
    } catch (failure) {
      if (failure instanceof Failure && !failure.temporary && call.value && currentRoom === room) {
        joinFailure.value = { attempt: call.value, reason: failure };
        call.value = undefined;
        return leaveRoom();
      }
      await new Promise((resolve) => setTimeout(resolve, 2000));
    }
  }
}

addEventListener("pagehide", () => void currentRoom?.disconnect());

export const toggleScreen = async () => currentRoom && toggleScreenOf(currentRoom.localParticipant);

export const ownScreen = () => currentRoom && screenOf(currentRoom.localParticipant);

export const allowSound = async () => currentRoom?.startAudio();

/**
 * Changes the speaker or camera during a call. Without an id it is the system's default. If the device does
 * not start, the call returns to the previous one, which the library has already stopped.
 */
export async function useDevice(kind: "audiooutput" | "videoinput", id: string | undefined) {
  const previous = preference.value[kind];
  changePreference({ [kind]: id });
  try {
    await switchDevice(kind, id);
  } catch (reason) {
    toastDeviceError(reason as Error, text.call.noDevice);
    changePreference({ [kind]: previous });
    await switchDevice(kind, previous);
  }
}

async function switchDevice(kind: MediaDeviceKind, id: string | undefined) {
  // Only Chrome has devices with the id "default", and no such camera. So that id is a wish and not a demand.
  if (kind !== "audiooutput") return void (await currentRoom?.switchActiveDevice(kind, id ?? "default", !!id));
  await currentRoom?.switchActiveDevice(kind, id ?? "");
  await setAmplifierOutput(id);
}
