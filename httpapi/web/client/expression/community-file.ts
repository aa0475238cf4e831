import { uploadFile } from "../state/picture";
import { Failure } from "../wire/failure";
import { rest } from "../wire/rest";

/** Uploads a file, and creates the emoji or sound that uses it. */
export async function createWithFile<T>(
  file: Blob,
  purpose: "CUSTOM_EMOJI" | "SOUNDBOARD_SOUND",
  communityId: string,
  create: (fileId: string) => Promise<T>,
): Promise<T> {
  const name = purpose === "CUSTOM_EMOJI" ? `emoji.${file.type.split("/")[1]}` : "sound.mp3";
  const fileId = await withinRateLimit(() => uploadFile(file, name, purpose, communityId));
  try {
    return await withinRateLimit(() => create(fileId));
  } catch (reason) {
    // The file counts toward the user's quota. The server refuses this if the emoji or sound exists after all.
    await rest("DELETE", `/api/file-upload/${fileId}`).catch(() => undefined);
    throw reason;
  }
}

/** Waits and repeats a request as long as the server asks for that. Hundreds of files exceed its rate limit. */
async function withinRateLimit<T>(request: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await request();
    } catch (reason) {
      if (!(reason instanceof Failure) || reason.status !== 429) throw reason;
      await new Promise((again) => setTimeout(again, Math.max(1000, reason.retryAfterMs)));
    }
  }
}
