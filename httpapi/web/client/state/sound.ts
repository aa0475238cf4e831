import { failureFrom, offline } from "../sdk/failure";
import { maxSoundSeconds } from "../sdk/limits";
import type { Sound } from "../sdk/types";
import { withAccessToken } from "../wire/access";
import { on, read } from "../wire/connection";
import { resource } from "./loader";

const lists = resource<readonly Sound[]>({
  subject: "sounds",
  // The server sorts by code point, which puts Ä after Z.
  load: async (communityId) =>
    (await read("sound.list", { communityId })).toSorted((a, b) =>
      a.name.localeCompare(b.name, undefined, { numeric: true }),
    ),
});

/** The soundboard of a community, by name. */
export const soundsIn = (communityId: string) => lists.at(communityId);

for (const event of ["soundboardSoundCreated", "soundboardSoundUpdated", "soundboardSoundDeleted"] as const)
  on(event, ({ communityId }) => lists.find(communityId)?.invalidate());

/** Decodes any audio or video file that the browser can play. */
export const decodeAudio = async (file: Blob | Response) =>
  new OfflineAudioContext(1, 1, 48_000).decodeAudioData(await file.arrayBuffer());

export async function audioOf({ fileId }: Sound): Promise<AudioBuffer> {
  const response = await withAccessToken(() => fetch(`/api/file/${fileId}`).catch(() => Promise.reject(offline())));
  if (!response.ok) throw await failureFrom(response);
  return decodeAudio(response);
}

/** Plays audio, or a part of it in seconds. It resolves when the audio ends, reaches the limit, or is stopped. */
export async function playAudio(
  buffer: AudioBuffer,
  to: AudioNode,
  stop: AbortSignal,
  start = 0,
  length = maxSoundSeconds,
) {
  if (stop.aborted) return;
  const source = new AudioBufferSourceNode(to.context, { buffer });
  source.connect(to);
  source.start(0, start, length);
  await new Promise((end) => {
    source.onended = end;
    stop.addEventListener("abort", end);
  });
  source.stop();
  source.disconnect();
}
