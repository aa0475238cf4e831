import { uploadFile } from "../state/picture";
import { patiently } from "../wire/patiently";
import { rest } from "../wire/rest";

/** Uploads a file, and creates the emoji or sound that uses it. */
export async function createWithFile<T>(
  file: Blob,
  purpose: "CUSTOM_EMOJI" | "SOUNDBOARD_SOUND",
  communityId: string,
  create: (fileId: string) => Promise<T>,
): Promise<T> {
  const name = purpose === "CUSTOM_EMOJI" ? `emoji.${file.type.split("/")[1]}` : "sound.mp3";
  const fileId = await patiently(() => uploadFile(file, name, purpose, communityId));
  try {
    return await patiently(() => create(fileId));
  } catch (reason) {
    // The file counts toward the user's quota. The server refuses this if the emoji or sound exists after all.
    await rest("DELETE", `/api/file-upload/${fileId}`).catch(() => undefined);
    throw reason;
  }
}
