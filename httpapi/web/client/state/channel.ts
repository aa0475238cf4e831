import { type Signal, signal } from "@preact/signals";
import { command, on, read } from "../wire/connection";
import type { Channel } from "../wire/types";
import { onInitialData } from "./initial-data";

/** Before the initial data has arrived, no community has to load its channels: they may be part of that data. */
let hasInitialData = false;

const lists = new Map<string, Signal<readonly Channel[] | undefined>>();
/** How many lists there were when the last one was loaded. The map itself notifies no one when it grows. */
const listCount = signal(0);

/** The channels of a community that the user may see, in order; undefined until they are known. */
export function channelsOf(communityId: string): readonly Channel[] | undefined {
  let list = lists.get(communityId);
  if (!list) {
    list = signal(undefined);
    lists.set(communityId, list);
    if (hasInitialData) void load(communityId);
  }
  return list.value;
}

/** A channel, if the channels of its community are loaded. */
export function channelOf(id: string): Channel | undefined {
  for (const list of lists.values()) {
    const found = list.value?.find((channel) => channel.id === id);
    if (found) return found;
  }
  listCount.value; // subscribes the caller: the channel may be in a list that does not exist yet
  return undefined;
}

async function load(communityId: string) {
  const channels = await read("channel.list", { communityId }).catch(() => []); // no longer a member
  setChannels(communityId, channels);
}

function setChannels(communityId: string, channels: readonly Channel[]) {
  const list = lists.get(communityId) ?? signal(undefined);
  lists.set(communityId, list);
  list.value = byPosition(channels);
  listCount.value = lists.size;
}

const byPosition = (channels: readonly Channel[]) => [...channels].sort((a, b) => a.position - b.position);

/** Changes the list of a community, if it is loaded. */
function changeChannels(communityId: string, next: (channels: readonly Channel[]) => readonly Channel[]) {
  const list = lists.get(communityId);
  if (list?.peek()) list.value = byPosition(next(list.peek() ?? []));
}

/**
 * Moves a channel to an index among the channels of its type. The server moves it step by step, but the user sees the
 * result at once.
 */
export async function moveChannel(channel: Channel, toIndex: number) {
  const { id, communityId, type } = channel;
  const order = (lists.get(communityId)?.peek() ?? []).filter((c) => c.type === type);
  const from = order.findIndex((c) => c.id === id);
  const steps = toIndex - from;
  if (from < 0 || steps === 0) return;
  order.splice(toIndex, 0, ...order.splice(from, 1));
  changeChannels(communityId, (all) =>
    all.map((c) => (c.type === type ? { ...c, position: order.findIndex((o) => o.id === c.id) } : c)),
  );
  try {
    for (let step = 0; step < Math.abs(steps); step++)
      await command(steps < 0 ? "channel.moveUp" : "channel.moveDown", { id, communityId });
  } finally {
    await load(communityId);
  }
}

onInitialData(({ communities }) => {
  hasInitialData = true;
  for (const { id, channels } of communities) if (channels) setChannels(id, channels);
  for (const id of lists.keys()) if (!communities.some((c) => c.id === id && c.channels)) void load(id);
});
const addOrReplace = ({ communityId, channel }: { communityId: string; channel: Channel }) =>
  changeChannels(communityId, (channels) => [...channels.filter(({ id }) => id !== channel.id), channel]);
on("channelCreated", addOrReplace);
on("channelUpdated", addOrReplace);
on("channelDeleted", ({ communityId, channelId }) =>
  changeChannels(communityId, (all) => all.filter(({ id }) => id !== channelId)),
);
// This event leaves out private channels. The server reports each of them by "channelUpdated".
on("channelsReordered", ({ communityId, channels }) =>
  changeChannels(communityId, (all) => [...all.filter(({ id }) => !channels.some((c) => c.id === id)), ...channels]),
);
on("memberAddedToCommunity", ({ communityId }) => {
  if (lists.has(communityId)) void load(communityId);
});
