import { Activity, ArrowLeft, Maximize, Pause, Play } from "lucide";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { Mark } from "../parts/bird";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import type { Console } from "../sdk/types";
import { failure, paused, type Snapshot, snapshot, watch } from "../state/console";
import { onPageKeys } from "../state/key";
import { instance } from "../state/me";
import { go } from "../state/route";
import { text } from "../text";
import { explain } from "../text/failure";
import { dateTime, number } from "../text/format";
import { Busiest } from "./channel";
import * as css from "./console.module.css";
import { Actors, NodeDetail } from "./detail";
import { Events, LastEvent } from "./event";
import { NodeMap } from "./map";
import { MailboxWait, Queues } from "./queue";
import { Rate } from "./rate";

const overview = "/instance/overview";

/** Shows what the whole cluster does, as it happens. */
export function LiveConsole() {
  useEffect(watch, []);
  const [selected, select] = useState<string>();
  const shown = snapshot.value;
  const node = shown?.now.nodes.find(({ id }) => id === selected);
  // A layout effect, so that no key reaches the handler of an earlier state.
  useLayoutEffect(() => {
    const leave = () => (selected ? select(undefined) : go(overview));
    return onPageKeys({ Escape: () => !document.fullscreenElement && leave() });
  }, [selected]);
  return (
    <div class={css.page}>
      <Head shown={shown} />
      {shown ? (
        <>
          <main class={css.map}>
            <Totals now={shown.now} />
            <LastEvent now={shown.now} />
            <NodeMap snapshot={shown} selected={selected} select={select} />
          </main>
          <aside class={css.side} tabIndex={0} aria-label={text.console.title}>
            {node && <NodeDetail node={node} close={() => select(undefined)} />}
            <Busiest channels={shown.now.channels} />
            <MailboxWait snapshot={shown} />
            <Queues snapshot={shown} />
            <Actors figures={shown.now.total} />
          </aside>
          <Rate now={shown.now} />
          <Events events={shown.now.events} />
        </>
      ) : (
        <main class={css.empty}>{failure.value ? explain(failure.value) : text.common.loading}</main>
      )}
    </div>
  );
}

function Head({ shown }: { shown?: Snapshot }) {
  const isPaused = paused.value;
  const now = shown?.now;
  return (
    <header class={css.head}>
      <IconButton icon={ArrowLeft} label={text.common.back} onClick={() => go(overview)} />
      <Mark />
      <h1>{instance.value?.name}</h1>
      {shown && <Health snapshot={shown} />}
      {now && <time dateTime={now.at}>{dateTime(now.at, { timeStyle: "medium" })}</time>}
      <IconButton
        icon={isPaused ? Play : Pause}
        label={isPaused ? text.console.resume : text.console.pause}
        onClick={() => {
          paused.value = !isPaused;
        }}
      />
      {document.fullscreenEnabled && (
        <IconButton icon={Maximize} label={text.console.fullScreen} onClick={toggleFullScreen} />
      )}
    </header>
  );
}

function toggleFullScreen() {
  void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
}

function Health({ snapshot: { now, places } }: { snapshot: Snapshot }) {
  const failed = places.find(({ left }) => left === "FAILED");
  const silent = now.nodes.filter(({ state }) => state === "UNKNOWN").length;
  const trouble = failed
    ? text.console.failed(failed.name)
    : silent > 0 && text.console.silent({ silent, total: now.nodeCount });
  return (
    <p class={trouble ? css.trouble : css.health}>
      <Icon of={Activity} />
      <span>{trouble || (now.nodeCount === 1 ? text.console.onlyNodeRuns : text.console.allRun(now.nodeCount))}</span>
    </p>
  );
}

const Totals = ({ now: { total } }: { now: Console }) => (
  <dl class={css.totals}>
    <Total name={text.console.connections} value={total.connections} />
    <Total name={text.console.channelsAwake} value={total.actors.channel ?? 0} />
    <Total name={text.console.calls} value={total.calls} />
  </dl>
);

const Total = ({ name, value }: { name: (count: number) => string; value: number }) => (
  <div>
    <dt>{name(value)}</dt>
    <dd>{number(value)}</dd>
  </div>
);
