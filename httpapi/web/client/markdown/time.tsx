import { useEffect, useState } from "preact/hooks";
import type { Node } from "../grammar/tree";
import { ago, dateTime, moment } from "../text/format";
import * as css from "./markdown.module.css";

/** The styles of <t:1700000000:d>, apart from the relative "R". */
const styles: Record<string, Intl.DateTimeFormatOptions> = {
  t: { timeStyle: "short" },
  T: { timeStyle: "medium" },
  d: { dateStyle: "short" },
  D: { dateStyle: "long" },
  f: { dateStyle: "long", timeStyle: "short" },
  F: { dateStyle: "full", timeStyle: "short" },
  s: { dateStyle: "short", timeStyle: "short" },
  S: { dateStyle: "short", timeStyle: "medium" },
};

const dateOf = ({ text }: Node) => new Date(Number(text) * 1000);

/** A time in the reader's time zone. */
export function timeText(node: Node): string {
  const style = styles[node.detail ?? ""];
  return style ? dateTime(dateOf(node), style) : ago(dateOf(node).toISOString());
}

export function Time({ node }: { node: Node }) {
  const [, rerender] = useState({});
  useEffect(() => {
    const timer = node.detail === "R" ? setInterval(() => rerender({}), 20_000) : 0; // bots count down with it
    return () => clearInterval(timer);
  }, [node.detail]);
  const time = dateOf(node).toISOString();
  return (
    <time class={css.time} dateTime={time} title={moment(time)}>
      {timeText(node)}
    </time>
  );
}
