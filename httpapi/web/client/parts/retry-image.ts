import { useEffect, useState } from "preact/hooks";
import { onReconnect } from "../state/reconnect";

/** Loads an image that has failed again after a delay, but only once. Returns whether it will. */
export function retryOnce(image: HTMLImageElement, delay: number): boolean {
  if (image.hasAttribute("data-retried")) return false;
  image.toggleAttribute("data-retried");
  setTimeout(() => image.setAttribute("src", image.src), delay);
  return true;
}

/**
 * For a component that replaces images that fail: returns their full URLs, and the handler of their errors. After
 * reconnecting they load out of sight, so that those that are really broken don't flicker.
 */
export function useBrokenImages() {
  const [broken, setBroken] = useState<readonly string[]>([]);
  useEffect(() => {
    if (broken.length === 0) return;
    return onReconnect(() => {
      for (const src of broken)
        Object.assign(new Image(), { src, onload: () => setBroken((all) => all.filter((other) => other !== src)) });
    });
  }, [broken]);
  const onError = ({ currentTarget }: Event) => setBroken((all) => [...all, (currentTarget as HTMLImageElement).src]);
  return [broken, onError] as const;
}
