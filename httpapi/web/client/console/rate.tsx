import { useMemo } from "preact/hooks";
import type { Console, ConsoleEvent } from "../sdk/types";
import { messageRate } from "../state/console";
import { text } from "../text";
import { decimal } from "../text/format";
import * as css from "./rate.module.css";

const height = 40;

/** How many messages were written in the last quarter of an hour, and which nodes came and went. */
export function Rate({ now }: { now: Console }) {
  const rate = messageRate(now);
  const rounded = decimal(rate, { maximumFractionDigits: rate < 10 ? 1 : 0 });
  const line = useMemo(() => lineOf(now.messages), [now.messages.join()]);
  return (
    <footer class={css.rate}>
      <div class={css.head}>
        <h2>{text.console.rate}</h2>
        <b>{rounded}</b>
        <small>{text.console.lastQuarter}</small>
      </div>
      <div class={css.flow} aria-hidden="true">
        <svg viewBox={`0 0 100 ${height}`} preserveAspectRatio="none" aria-hidden="true">
          <path class={css.area} d={`${line}L100 ${height}L0 ${height}Z`} />
          <path class={css.line} d={line} />
        </svg>
        {marksOf(now).map(({ event, at }) => (
          <span
            key={event.type + event.node}
            class={`${css[event.type]} ${at > 80 ? css.before : ""}`}
            style={{ left: `${at}%` }}
          >
            {event.type === "FAILED"
              ? text.console.failed(event.name)
              : event.type === "STOPPED"
                ? text.console.stopped(event.name)
                : text.console.started(event.name)}
          </span>
        ))}
      </div>
    </footer>
  );
}

/** The last period has only begun, so it would look like a drop. */
function lineOf(messages: number[]): string {
  const full = messages.slice(0, -1);
  const smooth = full.map((count, i) => (2 * count + (full[i - 1] ?? count) + (full[i + 1] ?? count)) / 4);
  const most = Math.max(4, ...smooth) * 1.15;
  const points = smooth.map(
    (count, i) => `${((100 * i) / (smooth.length - 1)).toFixed(2)} ${(height * (1 - count / most)).toFixed(2)}`,
  );
  return `M${points.join("L")}`;
}

/** Names of nodes that came or went, as far as they do not cover each other. */
function marksOf({ events, at, messages }: Console) {
  const marks: { event: ConsoleEvent; at: number }[] = [];
  const span = (messages.length - 1) * 10_000;
  for (const event of events) {
    const share = 100 * (1 - (Date.parse(at) - Date.parse(event.at)) / span);
    if (event.type === "MOVED" || share < 0 || marks.some((mark) => Math.abs(mark.at - share) < 14)) continue;
    marks.push({ event, at: share });
  }
  return marks;
}
