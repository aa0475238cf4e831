import { Pause, Play } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import type { Memo } from "../sdk/types";
import { onKeys } from "../state/key";
import { onReconnect } from "../state/reconnect";
import { text } from "../text";
import { formatSeconds, number } from "../text/format";
import { isMemo } from "./file-type";
import * as css from "./player.module.css";
import { Unplayable } from "./unplayable";
import { barsOf, measureSound } from "./wave";

const speeds = [1, 1.5, 2];
const barCount = 56;
const arrowKeySeconds = 5;

/** The sound that was started last. Starting another pauses it. */
let current: HTMLAudioElement | null = null;

interface Props {
  source: string;
  /** The content of a sound that is not sent yet. The Content-Security-Policy does not allow to fetch its `source`. */
  file?: Blob;
  name: string;
  size: number;
  /** Without it, the length and waveform appear once the sound plays. */
  memo?: Memo | null;
}

/** An audio player with a waveform. The sound loads when the user plays it. */
export function Player({ source, file, name, size, memo }: Props) {
  const audio = useRef<HTMLAudioElement>(null);
  const [playing, setPlaying] = useState(false);
  const [position, setPosition] = useState(0);
  const [length, setLength] = useState(0);
  const [measured, setMeasured] = useState<Memo>();
  const [speed, setSpeed] = useState(1);
  const [broken, setBroken] = useState(false);
  useEffect(() => (broken ? onReconnect(() => setBroken(false)) : undefined), [broken]);
  const wave = memo ?? measured;

  const toggle = () => {
    if (playing) return audio.current?.pause();
    if (audio.current?.error) {
      audio.current.load(); // the connection may be back
      audio.current.currentTime = position;
    }
    setBroken(false);
    audio.current?.play().catch((reason: Error) => setBroken(reason.name !== "AbortError")); // paused while it loaded
    if (!wave) measureSound(file ?? source, size).then(setMeasured, () => undefined); // the waveform is optional
  };
  const handlePlay = () => {
    if (current !== audio.current) current?.pause();
    current = audio.current;
    setPlaying(true);
  };
  const handleError = () => {
    setBroken(true);
    setPlaying(false);
  };
  const nextSpeed = () => {
    const next = speeds[(speeds.indexOf(speed) + 1) % speeds.length] ?? 1;
    setSpeed(next);
    if (audio.current) audio.current.playbackRate = audio.current.defaultPlaybackRate = next;
  };
  const seconds = length || (wave?.durationMs ?? 0) / 1000; // the sender may have stated a wrong duration
  const seek = (to: number) => {
    if (audio.current && seconds) audio.current.currentTime = to;
    setPosition(to);
  };
  const skip = (by: number) => seek(Math.max(0, Math.min(seconds, position + by)));
  const handleDuration = () => {
    const { duration = 0 } = audio.current ?? {};
    setLength(Number.isFinite(duration) ? duration : 0); // browsers record files without a length
  };
  const controls = (
    <div class={css.player}>
      {/* biome-ignore lint/a11y/useMediaCaption: what people send has none */}
      <audio
        ref={audio}
        src={source}
        preload="none"
        onPlay={handlePlay}
        onError={handleError}
        onPause={() => setPlaying(false)}
        onEnded={() => seek(0)}
        onDurationChange={handleDuration}
        onTimeUpdate={() => setPosition(audio.current?.currentTime ?? 0)}
      />
      <button
        type="button"
        class={css.play}
        aria-label={playing ? text.message.pause : text.message.play(name)}
        onClick={toggle}
      >
        <Icon of={playing ? Pause : Play} />
      </button>
      <span class={css.about}>
        {broken && file ? <b>{text.message.cantPlay}</b> : !isMemo({ name, memo }) && <b title={name}>{name}</b>}
        <Bars heights={barsOf(wave?.waveform ?? "", barCount)} playedShare={seconds ? position / seconds : 0} />
        <input
          type="range"
          aria-label={text.message.position}
          aria-valuetext={`${formatSeconds(position)} / ${formatSeconds(seconds)}`}
          min={0}
          max={seconds || 1}
          step="any"
          value={seconds ? position : 0}
          onKeyDown={onKeys({
            ArrowLeft: () => skip(-arrowKeySeconds),
            ArrowRight: () => skip(arrowKeySeconds),
            Space: toggle,
          })}
          onInput={(event) => seek(event.currentTarget.valueAsNumber)}
        />
      </span>
      {seconds + position > 0 && <time>{formatSeconds(position || Math.max(1, seconds))}</time>}
      <button type="button" class={css.speed} aria-label={text.message.speed(speed)} onClick={nextSpeed}>
        {number(speed)}×
      </button>
    </div>
  );
  return (
    <>
      {controls}
      {broken && !file && <Unplayable source={source} name={name} notice={text.message.cantPlay} />}
    </>
  );
}

/** The waveform. `playedShare` is the part that was played, from 0 to 1. */
const Bars = ({ heights, playedShare }: { heights: readonly number[]; playedShare: number }) => (
  <svg class={css.wave} viewBox={`0 0 ${4 * heights.length} 24`} preserveAspectRatio="none" aria-hidden="true">
    {heights.map((height, i) => {
      const barHeight = 3 + 19 * height;
      const isPlayed = i / heights.length < playedShare;
      return (
        <rect
          key={i}
          class={isPlayed ? css.heard : ""}
          x={4 * i}
          y={12 - barHeight / 2}
          width={2}
          height={barHeight}
          rx={1}
        />
      );
    })}
  </svg>
);
