import { Pause, Play, Scissors, X } from "lucide";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { call } from "../state/call";
import { onPageKeys, textFields } from "../state/key";
import { text } from "../text";
import { rich } from "../text/rich";
import * as css from "./cut.module.css";
import { formatDuration } from "./duration";
import { placeName } from "./place";
import { initialSelection, useRecording } from "./player";
import { Publish } from "./publish";
import { cutting } from "./replay";
import { type Part, Trim } from "./trim";

const close = () => {
  cutting.value = false;
};

/** The page that shows the recording of the user's screen, and lets him make a clip of a part of it. */
export function Cut() {
  const video = useRef<HTMLVideoElement>(null);
  const { length, failed } = useRecording(video);
  const [part, setPart] = useState<Part>({ start: 0, end: 0 });
  const [position, setPosition] = useState(0);
  const [playing, setPlaying] = useState(false);
  useEffect(() => setPart({ start: Math.max(0, length - initialSelection), end: length }), [length]);

  const seek = (to: number) => {
    if (video.current) video.current.currentTime = to;
    setPosition(to);
  };
  const toggle = () => {
    const player = video.current;
    if (!player) return;
    if (!player.paused) return player.pause();
    const isOutside = player.currentTime < part.start || player.currentTime >= part.end - 0.1; // or just before the end
    if (isOutside) seek(part.start);
    void player.play();
  };
  /** Updates the position while the video plays, and stops at the end of the part. */
  const handleTimeUpdate = () => {
    const now = video.current?.currentTime ?? 0;
    setPosition(now);
    if (now >= part.end) video.current?.pause();
  };
  const change = (next: Part) => {
    setPart(next);
    seek(next.start !== part.start ? next.start : next.end);
  };
  useShortcuts({
    Space: toggle,
    I: () => position < part.end - 1 && setPart({ ...part, start: position }),
    O: () => position > part.start + 1 && setPart({ ...part, end: position }),
  });
  const current = call.value;
  return (
    <>
      <header class={css.head}>
        <h1>
          <Icon of={Scissors} />
          {text.call.newClip}
        </h1>
        {current && <p>{text.call.clipFrom({ place: placeName(current), duration: formatDuration(length) })}</p>}
        <IconButton icon={X} label={text.common.close} onClick={close} />
      </header>
      <div class={css.columns}>
        <section class={css.cut} aria-label={text.call.recording}>
          <div class={css.screen}>
            {/* biome-ignore lint/a11y/useMediaCaption: it is the user's own screen, a moment ago */}
            <video
              ref={video}
              playsInline
              onTimeUpdate={handleTimeUpdate}
              onPlay={() => setPlaying(true)}
              onPause={() => setPlaying(false)}
              onClick={toggle}
            />
          </div>
          {failed && <p class={css.note}>{text.call.recordingFailed}</p>}
          <div class={css.transport}>
            <button
              type="button"
              class={css.play}
              aria-label={playing ? text.call.pause : text.call.play}
              onClick={toggle}
            >
              <Icon of={playing ? Pause : Play} />
            </button>
            <b>{formatDuration(position - part.start)}</b>
            <span>/ {formatDuration(part.end - part.start)}</span>
            <small>
              {rich((slot) => text.call.setEnds({ startKey: slot(<kbd>I</kbd>), endKey: slot(<kbd>O</kbd>) }))}
            </small>
          </div>
          {length > 0 && <Trim length={length} part={part} playerTime={position} onChange={change} onSeek={seek} />}
        </section>
        <Publish part={part} onDone={close} />
      </div>
    </>
  );
}

/** Calls functions by keys, unless the focus is in a text field or the key belongs to the focused button. */
function useShortcuts(keys: Record<string, () => unknown>) {
  // A layout effect, so that no key calls a function of an earlier selection.
  useLayoutEffect(() => {
    const unlessTaken = (key: string, run: () => unknown) => (event: KeyboardEvent) => {
      if ((event.target as Element).matches(key === "Space" ? `${textFields}, button, a` : textFields)) return false;
      run();
      return true;
    };
    return onPageKeys(Object.fromEntries(Object.entries(keys).map(([key, run]) => [key, unlessTaken(key, run)])));
  });
}
