import { useEffect, useState } from "preact/hooks";
import { toast, toastFailure } from "../parts/toast";
import { Failure } from "../sdk/failure";
import { playAudio } from "../state/sound";
import { text } from "../text";

export function toastNotPlayed(reason: Error) {
  if (reason instanceof Failure) toastFailure(reason);
  else toast(reason.name === "EncodingError" ? text.sound.notDecoded : text.sound.notPlayed, "error");
}

let latest: AbortController | undefined;

/** Plays audio only for the user, until another preview starts or the component is removed. */
export function useSoundPreview(load: () => AudioBuffer | Promise<AudioBuffer>, start?: number, length?: number) {
  const [current, setCurrent] = useState<AbortController>();
  useEffect(() => () => current?.abort(), [current, start, length]);
  const play = async () => {
    const own = new AbortController();
    latest?.abort();
    latest = own;
    setCurrent(own);
    const context = new AudioContext();
    try {
      const [audio] = await Promise.all([load(), context.resume()]);
      await playAudio(audio, context.destination, own.signal, start, length);
    } finally {
      setCurrent((other) => (other === own ? undefined : other));
      setTimeout(() => context.close(), 1000); // the end is still on its way to the speaker
    }
  };
  return { isPlaying: !!current, toggle: () => (current ? setCurrent(undefined) : play().catch(toastNotPlayed)) };
}
