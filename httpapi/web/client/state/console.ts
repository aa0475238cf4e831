import { signal } from "@preact/signals";
import { systemClock } from "../sdk/clock";
import type { Failure } from "../sdk/failure";
import type { Console, ConsoleEvent, ConsoleNode, ConsoleTimes } from "../sdk/types";
import { read } from "../wire/connection";
import { inBatches } from "./batch";
import { communityOf } from "./community";
import { resource } from "./loader";
import { periodically } from "./periodically";
import { isRefusal } from "./resource";

/** A node on the page. One that left the cluster stays for a moment, so that one sees where its actors go. */
export interface Place {
  id: string;
  name: string;
  node?: ConsoleNode;
  left?: "STOPPED" | "FAILED";
}

/** What the page shows. It follows from all answers since the page was opened. */
export interface Snapshot {
  now: Console;
  places: Place[];
  mailboxWait: ConsoleTimes;
  commitTime: ConsoleTimes;
  /** Whether the times above are those since the nodes have started, because there were few in the last minutes. */
  sinceStart: boolean;
  /** Earlier answers, by which the times of the last minutes are known. */
  earlier: Console[];
}

/** How long after an event the page draws attention to it. */
export const fresh = 20_000;

const remembered = 5 * 60_000;
const spacing = 15_000;
const enough = 20;

/** Adds an answer to what the page shows. */
export function follow(before: Snapshot | undefined, answer: Console): Snapshot {
  const now = { ...answer, messages: keepMessages(before?.now, answer) };
  const since = Date.parse(now.at) - remembered;
  let earlier = (before?.earlier ?? []).filter(({ at }) => Date.parse(at) >= since);
  const [oldest] = earlier;
  // The counts of a node leave with it.
  if (oldest && !isLater(now.mailboxWait, oldest.mailboxWait)) earlier = [];
  if (oldest && !isLater(now.commitTime, oldest.commitTime)) earlier = [];
  const recent = difference(now.mailboxWait, earlier[0]?.mailboxWait);
  const sinceStart = !recent || total(recent) < enough;
  const last = earlier.at(-1);
  if (!last || Date.parse(now.at) - Date.parse(last.at) >= spacing) earlier = [...earlier, now];
  return {
    now,
    places: arrange(before?.places ?? [], now),
    mailboxWait: sinceStart ? now.mailboxWait : recent,
    commitTime: (!sinceStart && difference(now.commitTime, earlier[0]?.commitTime)) || now.commitTime,
    sinceStart,
    earlier,
  };
}

/** A node that has left took its counts with it, so the larger of both numbers is right. */
function keepMessages(before: Console | undefined, { messages, lastPeriod }: Console): number[] {
  if (!before) return messages;
  const shift = lastPeriod - before.lastPeriod;
  return messages.map((count, i) => Math.max(count, before.messages[i + shift] ?? 0));
}

const isLater = (now: ConsoleTimes, before: ConsoleTimes) =>
  now.counts.length === before.counts.length && now.counts.every((count, i) => count >= (before.counts[i] ?? 0));

const difference = (now: ConsoleTimes, before: ConsoleTimes | undefined): ConsoleTimes | undefined =>
  before && { bounds: now.bounds, counts: now.counts.map((count, i) => count - (before.counts[i] ?? 0)) };

export const total = ({ counts }: ConsoleTimes) => counts.reduce((sum, count) => sum + count, 0);

/** The time that this share of all durations does not exceed, in milliseconds; Infinity beyond the last range. */
export function quantile(times: ConsoleTimes, share: number): number | undefined {
  const all = total(times);
  if (all === 0) return undefined;
  let sum = 0;
  for (const [i, count] of times.counts.entries()) {
    sum += count;
    if (sum >= share * all) return times.bounds[i] ?? Number.POSITIVE_INFINITY;
  }
  return undefined;
}

/** Nodes keep their order. One that comes again takes the place of the one with its name that left. */
function arrange(before: Place[], now: Console): Place[] {
  const places: Place[] = now.nodes.map((node) => ({ id: node.id, name: node.name, node }));
  for (const { node: id, name, type } of now.events.filter((event) => isFresh(event, now)))
    if ((type === "FAILED" || type === "STOPPED") && !places.some((place) => place.id === id || place.name === name))
      places.push({ id, name, left: type });
  const position = ({ id, name }: Place) => {
    const found = before.findIndex((place) => place.id === id);
    const same = found >= 0 ? found : before.findIndex((place) => place.name === name);
    return same >= 0 ? same : before.length;
  };
  return places.sort((a, b) => position(a) - position(b) || a.name.localeCompare(b.name));
}

export const isFresh = (event: ConsoleEvent, now: Console) => Date.parse(now.at) - Date.parse(event.at) < fresh;

/** New messages a second: those of the last full period and of the present one. */
export function messageRate({ at, messages, lastPeriod }: Console): number {
  const [full = 0, present = 0] = messages.slice(-2);
  const passed = Math.min(Math.max(Date.parse(at) / 1000 - lastPeriod * 10, 0), 10);
  return (full + present) / (10 + passed);
}

export const snapshot = signal<Snapshot | undefined>(undefined);
export const failure = signal<unknown>(undefined);
export const paused = signal(false);

const pause = 1500;

/** Asks again and again while somebody looks. Returns a function that ends it. */
export function watch(): () => void {
  const ask = async () => {
    if (paused.peek()) return;
    try {
      const answer = await read("console.get", {});
      if (!paused.peek()) snapshot.value = follow(snapshot.peek(), answer);
      failure.value = undefined;
    } catch (reason) {
      failure.value = reason;
    }
  };
  const { now, stop } = periodically(ask, pause);
  const stopPause = paused.subscribe(now);
  return () => {
    stop();
    stopPause();
  };
}

export interface ChannelName {
  name: string;
  community?: string;
}

/** The server names a channel only to those who may see it. */
const names = resource({
  subject: "channels",
  maxKeys: 5000,
  load: inBatches(systemClock, 10, async (ids) => new Map(await Promise.all(ids.map(loadName)))),
});

async function loadName(id: string): Promise<[string, ChannelName | null]> {
  try {
    const { name, communityId } = await read("channel.get", { id });
    const community = communityOf(communityId) ?? (await read("community.get", { id: communityId }));
    return [id, { name, community: community.name }];
  } catch (reason) {
    if (!isRefusal(reason as Failure)) throw reason;
    return [id, null];
  }
}

/** The name of a channel; undefined until it is known, null if the user may not see the channel. */
export const channelName = (id: string) => names.at(id).value;
