export const wantsLessMotion = () =>
  document.documentElement.dataset.motion === "less" || matchMedia("(prefers-reduced-motion: reduce)").matches;

/**
 * If the user wants less motion, replaces a loaded picture by its first frame, which is all that a canvas draws of it.
 * `maxSide` is in pixels.
 */
export function freezeForLessMotion(image: HTMLImageElement, maxSide = 960) {
  if (!wantsLessMotion() || image.src.startsWith("data:")) return;
  const canvas = document.createElement("canvas");
  const scale = Math.min(1, maxSide / Math.max(image.naturalWidth, image.naturalHeight));
  canvas.width = Math.ceil(image.naturalWidth * scale);
  canvas.height = Math.ceil(image.naturalHeight * scale);
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  image.src = canvas.toDataURL();
}
