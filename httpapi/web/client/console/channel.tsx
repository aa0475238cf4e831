import type { ConsoleChannel } from "../sdk/types";
import { channelName } from "../state/console";
import { text } from "../text";
import * as css from "./side.module.css";

const shown = 5;

export function Busiest({ channels }: { channels: ConsoleChannel[] }) {
  const most = channels[0]?.perMinute ?? 1;
  return (
    <section>
      <h2>
        {text.console.busiest}
        <small>{text.console.perMinute}</small>
      </h2>
      {channels.length === 0 && <p class={css.note}>{text.console.quiet}</p>}
      <ol>
        {channels.slice(0, shown).map(({ id, perMinute }) => (
          <li key={id} class={css.channel}>
            <Name id={id} />
            <span>{Math.max(1, Math.round(perMinute))}</span>
            <i class={css.bar} style={{ "--share": perMinute / most }} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function Name({ id }: { id: string }) {
  const known = channelName(id);
  if (!known) return <p class={css.hidden}>{known === null ? text.console.hidden : "…"}</p>;
  return (
    <p>
      <span aria-hidden="true">#</span>
      <b>{known.name}</b>
      <small>{known.community}</small>
    </p>
  );
}
