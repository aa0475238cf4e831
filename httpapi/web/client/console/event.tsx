import { ArrowRight, CircleX, type IconNode, Play, Square } from "lucide";
import { Icon } from "../parts/icon";
import type { Console, ConsoleEvent } from "../sdk/types";
import { channelName, isFresh } from "../state/console";
import { text } from "../text";
import { clock, list } from "../text/format";
import * as css from "./side.module.css";
import { duration } from "./time";

const icons: Record<ConsoleEvent["type"], IconNode> = {
  STARTED: Play,
  STOPPED: Square,
  FAILED: CircleX,
  MOVED: ArrowRight,
};

const keyOf = ({ type, node, from, at }: ConsoleEvent) => `${type} ${node} ${from} ${at}`;

export const Events = ({ events }: { events: ConsoleEvent[] }) => (
  <section class={css.happened} aria-label={text.console.events} tabIndex={0}>
    <h2>{text.console.events}</h2>
    <ol class={css.events}>
      {events.map((event) => (
        <li key={keyOf(event)}>
          <Event event={event} />
          <time dateTime={event.at}>{clock(event.at)}</time>
        </li>
      ))}
    </ol>
  </section>
);

/** The last event, for as long as it is new. */
export function LastEvent({ now }: { now: Console }) {
  const [event] = now.events;
  return (
    <div class={css.last} role="status">
      {event && isFresh(event, now) && <Event key={keyOf(event)} event={event} />}
    </div>
  );
}

function Event({ event }: { event: ConsoleEvent }) {
  const { title, note } = describe(event);
  return (
    <div class={`${css.event} ${css[event.type]}`}>
      <Icon of={icons[event.type]} />
      <p>
        <b>{title}</b>
        {note && <small>{note}</small>}
      </p>
    </div>
  );
}

function describe({ type, name, fromName = "", actors = {}, channel, slowestMs = 0 }: ConsoleEvent) {
  switch (type) {
    case "STARTED":
      return { title: text.console.started(name) };
    case "STOPPED":
      return { title: text.console.stopped(name), note: text.console.stoppedNote };
    case "FAILED":
      return { title: text.console.failed(name), note: text.console.failedNote };
  }
  const count = Object.values(actors).reduce((sum, n) => sum + n, 0);
  const only = count === 1 && channel ? channelName(channel) : undefined; // the sentence names a single channel
  const what = only ? `#${only.name}` : list(Object.entries(actors).map(describeActors));
  return {
    title: text.console.tookOver({ node: name, actors: what }),
    note: text.console.tookOverNote({ node: fromName, duration: duration(Math.max(1, slowestMs)) }),
  };
}

function describeActors([kind, count]: [string, number]) {
  const phrases: Partial<Record<string, string | ((count: number) => string)>> = text.console.takenOver;
  const phrase = phrases[kind] ?? `${count} ${kind}`;
  return typeof phrase === "string" ? phrase : phrase(count);
}
