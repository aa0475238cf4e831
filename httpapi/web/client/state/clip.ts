import { signal } from "@preact/signals";
import { command, read } from "../wire/connection";
import type { Clip } from "../wire/types";

/** The user's own clips, newest first; undefined until they are known. */
export const clips = signal<readonly Clip[] | undefined>(undefined);

export async function loadClips() {
  clips.value = await read("clip.list", {});
}

/** Shows a clip on the user's profile, or hides it there. */
export async function changeClip(id: string, isPublic: boolean) {
  const changed = await command("clip.update", { clipId: id, isPublic });
  clips.value = clips.value?.map((clip) => (clip.id === id ? changed : clip));
}

export async function deleteClip(id: string) {
  await command("clip.delete", { clipId: id });
  clips.value = clips.value?.filter((clip) => clip.id !== id);
}
