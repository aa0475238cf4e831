import { uploadFile } from "../state/picture";
import { patiently } from "../wire/patiently";
import { rest } from "../wire/rest";

/** Uploads a file, and creates the emoji, sticker or sound that uses it. */
export async function createWithFile<T>(
  file: Blob,
  purpose: "CUSTOM_EMOJI" | "STICKER" | "SOUNDBOARD_SOUND",
  communityId: string,
  create: (fileId: string) => Promise<T>,
): Promise<T> {
  const name = purpose === "SOUNDBOARD_SOUND" ? "sound.mp3" : file.type.replace("/", ".");
  const fileId = await patiently(() => uploadFile(file, name, purpose, communityId));
  try {
    return await patiently(() => create(fileId));
  } catch (reason) {
    // The file counts toward the user's quota. The server refuses this if the creation has succeeded after all.
    await rest("DELETE", `/api/file-upload/${fileId}`).catch(() => undefined);
    throw reason;
  }
}
