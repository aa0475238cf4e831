import type { Category, Channel } from "../sdk/types";
import { on, read } from "../wire/connection";
import { channelsIn } from "./channel";
import { hasInitialData, onInitialData } from "./initial-data";
import { resource } from "./loader";
import { me } from "./me";

const lists = resource<readonly Category[]>({
  subject: "channels",
  storeAs: "categories",
  enabled: hasInitialData,
  load: (communityId) => read("category.list", { communityId }),
});

/** The categories of a community that the user may see, in order. */
export const categoriesIn = (communityId: string) => lists.at(communityId);

/** The channels of a category, or those without one. Text channels come first. */
export interface ChannelGroup {
  category?: Category;
  channels: Channel[];
}

/** Groups the channels that aren't archived. The first group has those without a known category, and may be empty. */
export function groupChannels(categories: readonly Category[], channels: readonly Channel[]): ChannelGroup[] {
  const loose: ChannelGroup = { channels: [] };
  const groups = new Map<string | null, ChannelGroup>(
    categories.map((category) => [category.id, { category, channels: [] }]),
  );
  for (const type of ["TEXT", "VOICE"])
    for (const channel of channels)
      if (channel.type === type && !channel.archivedAt)
        (groups.get(channel.categoryId) ?? loose).channels.push(channel);
  return [loose, ...groups.values()];
}

export const channelGroupsIn = (communityId: string) =>
  groupChannels(categoriesIn(communityId).value ?? [], channelsIn(communityId).value ?? []);

onInitialData(({ communities }) => {
  for (const { id, channels, categories } of communities) if (channels) categoriesIn(id).fill(categories ?? []);
});
const addOrReplace = ({ communityId, category }: { communityId: string; category: Category }) =>
  categoriesIn(communityId).change((all) =>
    [...all.filter(({ id }) => id !== category.id), category].sort((a, b) => a.position - b.position),
  );
on("categoryCreated", addOrReplace);
on("categoryUpdated", addOrReplace);
on("categoryDeleted", ({ communityId, categoryId }) =>
  categoriesIn(communityId).change((all) => all.filter(({ id }) => id !== categoryId)),
);
// A new role can make the user a manager, who also sees the empty categories.
const reloadIfOwn = ({ communityId, userId }: { communityId: string; userId: string }) =>
  userId === me.peek()?.id && lists.find(communityId)?.invalidate();
on("memberAddedToCommunity", reloadIfOwn);
on("roleAssigned", reloadIfOwn);
