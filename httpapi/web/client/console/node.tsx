import { useMemo } from "preact/hooks";
import type { Place } from "../state/console";
import { text } from "../text";
import { percent } from "../text/format";
import { dotsOf } from "./dots";
import type { Spot } from "./layout";
import * as css from "./map.module.css";

interface Props {
  place: Place;
  at: Spot;
  radius: number;
  /** How many actors a dot stands for. */
  scale: number;
}

/** A node as a circle with its actors. The line around it says how busy its processor is. */
export function NodeCircle({ place: { node, name, left }, at, radius, scale }: Props) {
  const known = node && node.state !== "UNKNOWN" ? node : undefined;
  const key = known && JSON.stringify([known.rates, known.figures.actors, known.figures.calls, radius, scale]);
  const dots = useMemo(() => (known ? dotsOf(known, radius, scale) : []), [key]);
  const state = left || !known ? css.gone : "";
  return (
    <g class={`${css.node} ${state}`} style={{ transform: `translate(${at.x}px, ${at.y}px)` }}>
      <circle class={css.ground} r={radius} />
      <circle class={css.glow} r={radius * 0.9} fill="url(#glow)" />
      <circle class={css.track} r={radius} />
      {known && (
        <circle
          class={css.load}
          r={radius}
          pathLength={100}
          stroke-dasharray={`${Math.max(0.1, 100 * known.processor)} 100`}
          transform="rotate(-90)"
        />
      )}
      {dots.map(({ kind, size, path }) => (
        <path key={kind + size} class={css[kind]} d={path} stroke-width={size} />
      ))}
      {known?.rates[0] !== undefined && <circle key="hot" class={css.hot} r={radius / 9} />}
      <text class={css.name} y={radius + 22}>
        {name}
      </text>
      <text class={css.figures} y={radius + 40}>
        {left ? text.console.left[left] : figuresOf(node)}
      </text>
    </g>
  );
}

/** "168 channels, 31 % busy" */
export function figuresOf(node: Place["node"]): string {
  if (!node || node.state === "UNKNOWN") return text.console.unknown;
  if (node.state === "DRAINING") return text.console.draining;
  return text.console.nodeFigures({ count: node.figures.actors.channel ?? 0, percent: percent(node.processor) });
}
