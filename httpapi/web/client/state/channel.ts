import type { Channel } from "../sdk/types";
import { on, read } from "../wire/connection";
import { hasInitialData, onInitialData } from "./initial-data";
import { resource } from "./loader";

const lists = resource<readonly Channel[]>({
  subject: "channels",
  storeAs: "channels",
  enabled: hasInitialData,
  load: async (communityId) => byPosition(await read("channel.list", { communityId })),
});

/** The channels of a community that the user may see, in order. */
export const channelsIn = (communityId: string) => lists.at(communityId);

/** A channel, if the channels of its community are loaded. */
export function channelOf(id: string): Channel | undefined {
  for (const list of lists.all().values()) {
    const found = list.peek()?.find((channel) => channel.id === id);
    if (found) return found;
  }
  return undefined;
}

const byPosition = (channels: readonly Channel[]) => [...channels].sort((a, b) => a.position - b.position);

function changeChannels(communityId: string, next: (channels: readonly Channel[]) => readonly Channel[]) {
  channelsIn(communityId).change((channels) => byPosition(next(channels)));
}

onInitialData(({ communities }) => {
  for (const { id, channels } of communities) if (channels) channelsIn(id).fill(byPosition(channels));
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
on("memberAddedToCommunity", ({ communityId }) => lists.find(communityId)?.invalidate());
