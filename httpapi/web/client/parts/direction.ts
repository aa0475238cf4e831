/** 1 if the interface runs from left to right, -1 if from right to left. In styles, it is `--dir`. */
export const direction = () => (document.dir === "rtl" ? -1 : 1);

/** The left edge of a popover that starts where its anchor starts, and keeps a margin to the edges of the window. */
export const alignedLeft = (anchor: DOMRect, width: number) =>
  Math.max(8, Math.min(direction() > 0 ? anchor.left : anchor.right - width, innerWidth - width - 8));
