/** Loads an image that has failed again after a delay, but only once. Returns whether it will. */
export function retryOnce(image: HTMLImageElement, delay: number): boolean {
  if (image.hasAttribute("data-retried")) return false;
  image.toggleAttribute("data-retried");
  setTimeout(() => image.setAttribute("src", image.src), delay);
  return true;
}
