import { useEffect, useRef } from "preact/hooks";
import { onKeys } from "../state/key";
import { text } from "../text";
import { formatDuration } from "./duration";
import { drawStills } from "./player";
import * as css from "./trim.module.css";

/** A part of a recording, in seconds from its beginning. */
export interface Part {
  start: number;
  end: number;
}

interface Props {
  /** The length of the whole recording. */
  length: number;
  part: Part;
  /** The position of the player, in seconds. */
  playerTime: number;
  onChange: (part: Part) => void;
  onSeek: (time: number) => void;
}

/** The shortest clip, in seconds. */
const minLength = 1;

/** The timeline of a recording, with two handles that select a part of it. */
export function Trim({ length, part, playerTime, onChange, onSeek }: Props) {
  const timeline = useRef<HTMLDivElement>(null);
  const stills = useRef<HTMLCanvasElement>(null);
  useEffect(() => (stills.current ? drawStills(stills.current, length) : undefined), [length]);
  const positionOf = (seconds: number) => `${(100 * seconds) / length}%`;
  const timeOf = (event: PointerEvent) => {
    const box = timeline.current?.getBoundingClientRect();
    return box ? Math.max(0, Math.min(1, (event.clientX - box.left) / box.width)) * length : 0;
  };
  const moveHandle = {
    start: (to: number) => onChange({ ...part, start: Math.max(0, Math.min(to, part.end - minLength)) }),
    end: (to: number) => onChange({ ...part, end: Math.min(length, Math.max(to, part.start + minLength)) }),
  };
  const step = (side: "start" | "end", seconds: number) => () => moveHandle[side](part[side] + seconds);
  const handle = (side: "start" | "end", label: string) => (
    <button
      type="button"
      role="slider"
      class={css[side]}
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={Math.round(length)}
      aria-valuenow={Math.round(part[side])}
      aria-valuetext={formatDuration(part[side])}
      onPointerDown={(event) => {
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={(event) =>
        event.currentTarget.hasPointerCapture(event.pointerId) && moveHandle[side](timeOf(event))
      }
      onKeyDown={onKeys({
        ArrowLeft: step(side, -1),
        ArrowDown: step(side, -1),
        ArrowRight: step(side, 1),
        ArrowUp: step(side, 1),
        PageDown: step(side, -10),
        PageUp: step(side, 10),
      })}
    />
  );
  return (
    <div class={css.trim}>
      <div ref={timeline} class={css.band} onPointerDown={(event) => onSeek(timeOf(event))}>
        <canvas ref={stills} />
        <div class={css.window} style={{ left: positionOf(part.start), right: positionOf(length - part.end) }}>
          {handle("start", text.call.clipStart)}
          {handle("end", text.call.clipEnd)}
        </div>
        <i class={css.head} style={{ left: positionOf(playerTime) }} />
      </div>
      <div class={css.ruler} aria-hidden="true">
        {[0, 0.25, 0.5, 0.75, 1].map((share) => (
          <time key={share}>{formatDuration(share * length)}</time>
        ))}
      </div>
    </div>
  );
}
