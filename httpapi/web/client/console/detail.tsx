import { X } from "lucide";
import { IconButton } from "../parts/button";
import type { ConsoleFigures, ConsoleNode } from "../sdk/types";
import { text } from "../text";
import { bytes, number, percent, when } from "../text/format";
import * as css from "./detail.module.css";

/** All that is known of one node. */
export const NodeDetail = ({ node, close }: { node: ConsoleNode; close: () => void }) => (
  <section>
    <h2>
      {node.name}
      <IconButton class={css.close} icon={X} label={text.common.close} onClick={close} />
    </h2>
    <dl class={css.rows}>
      <Row name={text.console.version} value={node.version} />
      <Row name={text.console.startedAt} value={node.startedAt ? when(node.startedAt) : ""} />
      <Row name={text.console.processor} value={percent(node.processor)} />
      <Row name={text.console.memory} value={bytes(node.memory)} />
      <Row name={text.console.connectionsTitle} value={number(node.figures.connections)} />
      <ActorRows figures={node.figures} />
    </dl>
  </section>
);

/** How many actors of each kind there are. */
export const Actors = ({ figures }: { figures: ConsoleFigures }) => (
  <section>
    <h2>{text.console.actors}</h2>
    <dl class={css.rows}>
      <ActorRows figures={figures} />
    </dl>
  </section>
);

function ActorRows({ figures: { actors } }: { figures: ConsoleFigures }) {
  const names: Partial<Record<string, string>> = text.console.kinds;
  const kinds = Object.entries(actors).filter(([, count]) => count > 0);
  return (
    <>
      {kinds
        .sort(([, a], [, b]) => b - a)
        .map(([kind, count]) => (
          <Row key={kind} name={names[kind] ?? kind} value={number(count)} />
        ))}
    </>
  );
}

const Row = ({ name, value }: { name: string; value: string }) => (
  <div>
    <dt>{name}</dt>
    <dd>{value}</dd>
  </div>
);
