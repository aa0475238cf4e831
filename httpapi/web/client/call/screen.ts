import { computed } from "@preact/signals";
import {
  AudioPresets,
  type LocalParticipant,
  type Room,
  type ScreenShareCaptureOptions,
  Track,
  type TrackPublishOptions,
  VideoPreset,
  VideoPresets,
} from "livekit-client";
import { toast } from "../parts/toast";
import { silenced } from "../state/call";
import { preference } from "../state/call-preference";
import { text } from "../text";
import { capped, maxVideoBitrate } from "./bitrate";

const { ScreenShare, ScreenShareAudio } = Track.Source;

/** `degradation` says what the browser keeps when it lacks bandwidth or CPU. */
const qualities = {
  smooth: { preset: new VideoPreset(1280, 720, 5_000_000, 60), hint: "motion", degradation: "maintain-framerate" },
  fullHd30: { preset: new VideoPreset(1920, 1080, 5_000_000, 30), hint: "motion", degradation: "balanced" },
  fullHd60: { preset: new VideoPreset(1920, 1080, 8_000_000, 60), hint: "motion", degradation: "maintain-framerate" },
  sharp: { preset: new VideoPreset(2560, 1440, 4_000_000, 15), hint: "detail", degradation: "maintain-resolution" },
} as const;
const quality = computed(() => qualities[preference.value.streamQuality]);

/**
 * The second version of a stream, for small tiles and slow connections. It's the same for all qualities, because the
 * media server picks a version by the size that it had at the start.
 */
const smallLayer = new VideoPreset(640, 360, 500_000, 15);

// Filters for speech would ruin games and music. restrictOwnAudio keeps the call's voices out of the system's audio.
const unfilteredAudio = {
  echoCancellation: false,
  noiseSuppression: false,
  autoGainControl: false,
  restrictOwnAudio: true,
};

const captureOptions = (): ScreenShareCaptureOptions => ({
  audio: !silenced.value && unfilteredAudio, // the media server takes no audio from someone who may not speak
  resolution: quality.value.preset.resolution,
  contentHint: quality.value.hint,
  selfBrowserSurface: "include",
});

const publishOptions = (): TrackPublishOptions => ({
  screenShareEncoding: capped(quality.value.preset.encoding),
  screenShareSimulcastLayers: [smallLayer],
  degradationPreference: quality.value.degradation,
  audioPreset: AudioPresets.musicHighQualityStereo,
  dtx: false,
});

/** Applies the operator's limit to the camera and the screen. Call it before either is published. */
export function capVideo({ options }: Room, bitrate: number | undefined) {
  maxVideoBitrate.value = bitrate;
  const videoEncoding = bitrate ? capped(VideoPresets.h720.encoding) : undefined; // the library captures 720p
  options.publishDefaults = { ...options.publishDefaults, videoEncoding };
}

/** Starts or stops sharing the screen. */
export async function toggleScreenOf(me: LocalParticipant) {
  try {
    const initialQuality = quality.value;
    await me.setScreenShareEnabled(!me.isScreenShareEnabled, captureOptions(), publishOptions());
    if (quality.value !== initialQuality) await applyQuality(me); // chosen while the stream was starting
  } catch (reason) {
    if ((reason as Error).name !== "NotAllowedError") throw reason; // the user has cancelled the browser's dialog
  }
}

/** Applies each new choice of quality to the shared screen. Returns a function that ends this. */
export function followStreamQuality(me: LocalParticipant) {
  let lastChange: Promise<unknown> = Promise.resolve();
  return quality.subscribe(() => {
    lastChange = lastChange.then(() => applyQuality(me)).catch(() => toast(text.call.qualityFailed, "error"));
  });
}

/** Changes the track in place, because a new one would end the replay. */
async function applyQuality(me: LocalParticipant) {
  const publication = me.getTrackPublication(ScreenShare);
  const screen = publication?.videoTrack;
  if (!publication || !screen?.sender) return;
  const { sender, mediaStreamTrack: capture } = screen;
  const { preset, hint, degradation } = quality.value;
  publication.options = { ...publication.options, ...publishOptions() }; // the library uses them after a reconnect
  capture.contentHint = hint;
  await capture.applyConstraints({
    width: { max: preset.width },
    height: { max: preset.height },
    frameRate: preset.encoding.maxFramerate,
    resizeMode: "crop-and-scale", // Chrome may exceed the size otherwise; it never crops a screen
  } as MediaTrackConstraints);
  await screen.setDegradationPreference(degradation);

  const { width = preset.width, height = preset.height } = capture.getSettings();
  const parameters = sender.getParameters();
  const [full, small] = [...parameters.encodings].reverse();
  if (full)
    Object.assign(full, { maxBitrate: capped(preset.encoding).maxBitrate, maxFramerate: preset.encoding.maxFramerate });
  if (small) small.scaleResolutionDownBy = Math.max(1, Math.min(width, height) / smallLayer.height);
  await sender.setParameters(parameters);
}

/** The track ids of the user's shared screen. */
export function screenOf(me: LocalParticipant) {
  const video = me.getTrackPublication(ScreenShare);
  if (!video) return undefined;
  return { video: video.trackSid, audio: me.getTrackPublication(ScreenShareAudio)?.trackSid };
}
