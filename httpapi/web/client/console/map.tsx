import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { isFresh, type Place, type Snapshot } from "../state/console";
import { text } from "../text";
import { scaleOf } from "./dots";
import { curve, type Layout, layOut, tallHeight, towards } from "./layout";
import * as css from "./map.module.css";
import { figuresOf, NodeCircle } from "./node";

interface Props {
  snapshot: Snapshot;
  selected?: string;
  select: (id: string | undefined) => void;
}

/** All nodes with their actors, and the way of those that have just moved. */
export function NodeMap({ snapshot: { now, places }, selected, select }: Props) {
  const frame = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<{ width: number; height: number }>();
  useLayoutEffect(() => {
    if (!frame.current) return;
    const observer = new ResizeObserver(([entry]) => entry && setSize(entry.contentRect));
    observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  const scale = scaleOf(now.nodes);
  const layout = size && size.width > 0 ? layOut(places.length, size.width, size.height) : undefined;
  return (
    <>
      <div ref={frame} class={css.map} style={{ "--tall": `${tallHeight(places.length)}px` }}>
        {layout && (
          <>
            <svg width={layout.width} height={layout.height} aria-hidden="true">
              <defs>
                <radialGradient id="glow">
                  <stop class={css.inner} offset="0" />
                  <stop class={css.outer} offset="1" />
                </radialGradient>
              </defs>
              <Links places={places} layout={layout} isBusy={(now.messages.at(-1) ?? 0) > 0} />
              {places.map((place, i) => {
                const at = layout.spots[i];
                return at && <NodeCircle key={place.id} place={place} at={at} radius={layout.radius} scale={scale} />;
              })}
              <Moves snapshot={now} places={places} layout={layout} />
            </svg>
            {places.map((place, i) => (
              <NodeButton
                key={place.id}
                place={place}
                layout={layout}
                i={i}
                isSelected={place.id === selected}
                select={select}
              />
            ))}
          </>
        )}
      </div>
      <p class={css.legend}>
        <span class={css.ofChannel}>{text.console.legendChannel}</span>
        {now.total.calls > 0 && <span class={css.ofCall}>{text.console.legendCall}</span>}
        <span class={css.ofOther}>{text.console.legendOther}</span>
        {scale > 1 && <span>{text.console.legendScale(scale)}</span>}
        {now.nodeCount > now.nodes.length && <span>{text.console.moreNodes(now.nodeCount - now.nodes.length)}</span>}
      </p>
    </>
  );
}

interface ButtonProps {
  place: Place;
  layout: Layout;
  i: number;
  isSelected: boolean;
  select: Props["select"];
}

/** Lies over the circle of a node, for the mouse, the keyboard and screen readers. */
function NodeButton({
  place: { id, name, node, left },
  layout: { spots, radius },
  i,
  isSelected,
  select,
}: ButtonProps) {
  const at = spots[i];
  if (!at || !node) return null;
  return (
    <button
      type="button"
      class={css.button}
      style={{
        left: `${at.x - radius}px`,
        top: `${at.y - radius}px`,
        width: `${2 * radius}px`,
        height: `${2 * radius}px`,
      }}
      aria-label={`${name}: ${left ? text.console.left[left] : figuresOf(node)}`}
      aria-pressed={isSelected}
      onClick={() => select(isSelected ? undefined : id)}
    />
  );
}

/** With more nodes, lines between all of them would hide the rest. */
const mostLinked = 6;

/** Every node is connected with every other. While people write, the events run over these connections. */
function Links({ places, layout, isBusy }: { places: Place[]; layout: Layout; isBusy: boolean }) {
  if (places.length > mostLinked) return null;
  const running = places.map((place, i) => ({ place, at: layout.spots[i] })).filter(({ place }) => !place.left);
  return (
    <>
      {running.flatMap(({ place: a, at: from }, i) =>
        running.slice(i + 1).map(({ place: b, at: to }, j) => {
          if (!from || !to) return null;
          const path = curve(from, to, (i + j) % 2 ? 0.08 : -0.08);
          return (
            <g key={`${a.id} ${b.id}`}>
              <path class={css.link} d={path} />
              {isBusy && <path class={`${css.flow} ${(i + j) % 2 ? css.back : ""}`} d={path} />}
            </g>
          );
        }),
      )}
    </>
  );
}

/** The way of the actors that have just moved to another node. */
function Moves({ snapshot: now, places, layout }: { snapshot: Snapshot["now"]; places: Place[]; layout: Layout }) {
  const spotOf = (id?: string, name?: string) =>
    layout.spots[places.findIndex((place) => place.id === id || (name !== undefined && place.name === name))];
  return (
    <>
      {now.events.map((event) => {
        const [from, to] = [spotOf(event.from, event.fromName), spotOf(event.node)];
        if (event.type !== "MOVED" || !isFresh(event, now) || !from || !to || from === to) return null;
        const end = towards(to, from, layout.radius * 0.8); // where no busy channel is
        const path = curve(from, end, end.x > from.x ? -0.24 : 0.24);
        const id = `move-${event.node}-${event.from}`;
        return (
          <g key={id}>
            <linearGradient id={id} gradientUnits="userSpaceOnUse" x1={from.x} y1={from.y} x2={end.x} y2={end.y}>
              <stop class={css.lost} offset="0" />
              <stop class={css.caught} offset="1" />
            </linearGradient>
            <path class={css.halo} d={path} stroke={`url(#${id})`} />
            <path class={css.way} d={path} stroke={`url(#${id})`} />
            <circle class={css.landing} cx={end.x} cy={end.y} r={12} />
            <circle class={css.landed} cx={end.x} cy={end.y} r={5} />
            <circle class={css.comet} r={5} style={{ offsetPath: `path("${path}")` }} />
          </g>
        );
      })}
    </>
  );
}
