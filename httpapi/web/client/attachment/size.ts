import type { Attachment } from "../sdk/types";

/** A file of a message. Pictures and videos may have a width and height in pixels. */
export type ShownFile = Attachment & {
  width?: number | null;
  height?: number | null;
  /** Covers the file like a spoiler, with this label. */
  cover?: string;
};

const maxWidth = 440;
const maxHeight = 360;

/**
 * The styles that reserve room for a picture or video before it loads, so that the messages do not move. The room has
 * the shape of the picture, but at least `minSide` pixels each way, so that the user can hit it.
 */
export function sizeStyles(...picture: Parameters<typeof shownSize>) {
  const [width, height] = shownSize(...picture);
  return { aspectRatio: `${width} / ${height}`, width: `min(${width}px, 100%)` };
}

/** The width and height of that room where the list is wide enough. */
export function shownSize(file: Pick<ShownFile, "width" | "height">, defaultRatio: number, minSide = 40) {
  const [width, height] = file.width && file.height ? [file.width, file.height] : [maxWidth, maxWidth / defaultRatio];
  const scale = Math.min(1, maxWidth / width, maxHeight / height);
  const shown = (side: number) => Math.max(minSide, Math.round(side * scale));
  return [shown(width), shown(height)];
}
