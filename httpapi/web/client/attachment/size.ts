import type { Attachment } from "../wire/types";

/** A file of a message. Pictures and videos may have a width and height in pixels. */
export type ShownFile = Attachment & { width?: number | null; height?: number | null };

/** The styles that reserve room for a picture or video before it loads, so that the messages do not move. */
export function sizeStyles({ width, height }: ShownFile, defaultRatio: number) {
  // Very wide and very tall pictures are cropped.
  const ratio = width && height ? Math.min(3, Math.max(0.4, width / height)) : defaultRatio;
  // At most 440 pixels wide and 360 high. Small pictures are not enlarged, but have room for 120 pixels.
  const widest = Math.min(440, 360 * ratio, Math.max(width ?? 440, 120));
  return { aspectRatio: `${ratio}`, width: `min(${Math.round(widest)}px, 100%)` };
}
