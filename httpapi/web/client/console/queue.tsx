import { quantile, type Snapshot, total } from "../state/console";
import { text } from "../text";
import { number } from "../text/format";
import * as css from "./side.module.css";
import { atMost, duration } from "./time";

/** How long requests wait in the mailboxes of actors. */
export function MailboxWait({ snapshot: { mailboxWait: times, sinceStart } }: { snapshot: Snapshot }) {
  const [half, slow] = [quantile(times, 0.5), quantile(times, 0.99)];
  const most = Math.max(1, ...times.counts);
  return (
    <section>
      <h2>
        {text.console.waiting}
        <small>{sinceStart ? text.console.sinceStart : text.console.lastMinutes}</small>
      </h2>
      {half === undefined || slow === undefined ? (
        <p class={css.note}>{text.console.unmeasured}</p>
      ) : (
        <>
          <div class={css.wait}>
            <p>{atMost(half, times.bounds)}</p>
            <p>
              {text.console.waitingNote}
              <br />
              {text.console.waitingSlow(atMost(slow, times.bounds))}
            </p>
          </div>
          <div class={css.ranges} aria-hidden="true">
            {times.counts.map((count, i) => (
              <i
                key={times.bounds[i] ?? "rest"}
                class={(times.bounds[i] ?? Number.POSITIVE_INFINITY) <= half ? css.most : ""}
                style={{ "--share": count / most }}
              />
            ))}
          </div>
          <p class={css.scale} aria-hidden="true">
            <span>{duration(times.bounds[0] ?? 0)}</span>
            <span>{duration(times.bounds[Math.floor(times.bounds.length / 2)] ?? 0)}</span>
            <span>{duration(times.bounds.at(-1) ?? 0)}</span>
          </p>
        </>
      )}
    </section>
  );
}

export function Queues({ snapshot: { now, commitTime } }: { snapshot: Snapshot }) {
  const { queuedRows, databaseUsed, databaseCapacity, resumable, recordings } = now.total;
  const commit = total(commitTime) > 0 ? quantile(commitTime, 0.5) : undefined;
  const rowsNote =
    commit === undefined ? text.console.rowsEmpty : text.console.rowsNote(atMost(commit, commitTime.bounds));
  return (
    <section>
      <h2>{text.console.queues}</h2>
      <dl class={css.queues}>
        <Queue name={text.console.rows} length={queuedRows} note={rowsNote} />
        <Queue name={text.console.database} length={databaseUsed} note={text.console.databaseNote(databaseCapacity)} />
        <Queue name={text.console.resumable} length={resumable} note={text.console.resumableNote(resumable)} />
        <Queue name={text.console.recordings} length={recordings} note={text.console.recordingsNote} />
      </dl>
    </section>
  );
}

const Queue = ({ name, length, note }: { name: string; length: number; note: string }) => (
  <div>
    <dt>{name}</dt>
    <dd>{number(length)}</dd>
    <dd class={css.note}>{note}</dd>
  </div>
);
