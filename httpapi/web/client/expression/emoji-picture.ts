import { maxEmojiSide } from "../sdk/limits";

export interface PictureLimits {
  maxBytes: number;
  /** Still pictures are shrunk to this many pixels. */
  stillSide: number;
}

/** Larger files are not even read. */
const maxInputBytes = 50 * 1024 * 1024;

/** Why a file can't become an emoji or sticker. */
export type PictureProblem = "noPicture" | "tooLarge" | "animationTooLarge";

/** The type of a picture that the server accepts as an emoji, by its content: saved files often have a wrong extension. */
export function inspect(bytes: Uint8Array): { type?: string; isAnimated: boolean } {
  const content = new TextDecoder("latin1").decode(bytes);
  if (content.startsWith("GIF8")) {
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the block that precedes each frame
    const frames = content.match(/!\xF9\x04.{4}\x00[,!]/gs) ?? [];
    return { type: "image/gif", isAnimated: frames.length > 1 };
  }
  if (content.startsWith("PNG", 1))
    return { type: "image/png", isAnimated: content.slice(0, content.indexOf("IDAT")).includes("acTL") };
  if (content.startsWith("WEBP", 8))
    return { type: "image/webp", isAnimated: content.startsWith("VP8X", 12) && ((bytes[20] ?? 0) & 2) > 0 };
  return { isAnimated: false };
}

/** Returns what to upload for a file. A still picture is converted and shrunk as needed, which would end an animation. */
export async function emojiPicture(file: Blob, { maxBytes, stillSide }: PictureLimits): Promise<Blob | PictureProblem> {
  if (file.size > maxInputBytes) return "tooLarge";
  const bitmap = await createImageBitmap(file).catch(() => undefined);
  if (!bitmap) return "noPicture";
  try {
    const { type, isAnimated } = inspect(new Uint8Array(await file.arrayBuffer()));
    const side = Math.max(bitmap.width, bitmap.height);
    if (type && file.size <= maxBytes && side <= (isAnimated ? maxEmojiSide : stillSide))
      return new Blob([file], { type });
    return isAnimated ? "animationTooLarge" : await shrunk(bitmap, Math.min(1, stillSide / side));
  } finally {
    bitmap.close();
  }
}

function shrunk(bitmap: ImageBitmap, scale: number): Promise<Blob | PictureProblem> {
  const canvas = document.createElement("canvas");
  canvas.width = Math.max(1, Math.round(bitmap.width * scale));
  canvas.height = Math.max(1, Math.round(bitmap.height * scale));
  const context = canvas.getContext("2d");
  if (context) context.imageSmoothingQuality = "high";
  context?.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => canvas.toBlob((picture) => resolve(picture ?? "noPicture"), "image/png"));
}
