import { Pause, Play } from "lucide";
import { useRef, useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import { text } from "../text";
import { formatSeconds } from "../text/format";
import { isMemo } from "./file-type";
import * as css from "./player.module.css";
import { type Wave, waveOf } from "./wave";

const speeds = [1, 1.5, 2];
const barCount = 56;
const emptyWave = Array<number>(barCount).fill(0);

export interface Props {
  source: string;
  /** The content of a sound that is not sent yet. The Content-Security-Policy does not allow to fetch its `source`. */
  file?: Blob;
  name: string;
  size: number;
}

/** An audio player with a waveform. The sound loads when the user plays it. */
export function Player({ source, file, name, size }: Props) {
  const audio = useRef<HTMLAudioElement>(null);
  const [playing, setPlaying] = useState(false);
  const [position, setPosition] = useState(0);
  const [length, setLength] = useState(0);
  const [wave, setWave] = useState<Wave>();
  const [speed, setSpeed] = useState(1);
  const [broken, setBroken] = useState(false);

  const toggle = () => {
    if (playing) return audio.current?.pause();
    audio.current?.play().catch(() => setBroken(true));
    if (!wave) waveOf(file ?? source, size, barCount).then(setWave, () => undefined); // the waveform is optional
  };
  const nextSpeed = () => {
    const next = speeds[(speeds.indexOf(speed) + 1) % speeds.length] ?? 1;
    setSpeed(next);
    if (audio.current) audio.current.playbackRate = next;
  };
  const seconds = wave?.seconds ?? length;
  const seek = (to: number) => {
    if (audio.current && seconds) audio.current.currentTime = to;
    setPosition(to);
  };
  const handleDuration = () => {
    const { duration = 0 } = audio.current ?? {};
    setLength(Number.isFinite(duration) ? duration : 0); // browsers record files without a length
  };
  return (
    <div class={css.player}>
      {/* biome-ignore lint/a11y/useMediaCaption: what people send has none */}
      <audio
        ref={audio}
        src={source}
        preload="none"
        onPlay={() => setPlaying(true)}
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
        {(broken || !isMemo(name)) && <b title={name}>{broken ? text.message.cantPlay : name}</b>}
        <Bars heights={wave?.bars ?? emptyWave} playedShare={seconds ? position / seconds : 0} />
        <input
          type="range"
          aria-label={text.message.position}
          min={0}
          max={seconds || 1}
          step="any"
          value={seconds ? position : 0}
          onInput={(event) => seek(event.currentTarget.valueAsNumber)}
        />
      </span>
      {seconds + position > 0 && <time>{formatSeconds(position || seconds)}</time>}
      <button type="button" class={css.speed} aria-label={text.message.speed(speed)} onClick={nextSpeed}>
        {speed}×
      </button>
    </div>
  );
}

/** The waveform. `done` is the part that was played, from 0 to 1. */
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
