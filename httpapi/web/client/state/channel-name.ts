import type { Channel } from "../sdk/types";
import { text } from "../text";
import { categoriesIn } from "./category";
import { channelOf, channelsIn } from "./channel";

export const namesakesOf = ({ id, name, communityId }: Channel) =>
  channelsIn(communityId).value?.filter((other) => other.name === name && other.id !== id) ?? [];

/** Whether another channel of its category and kind has its name, which the server refuses. */
export const hasNamesake = (channel: Channel) =>
  namesakesOf(channel).some(
    ({ categoryId, type, forum }) =>
      categoryId === channel.categoryId && type === channel.type && !forum === !channel.forum,
  );

/** What tells a channel from others with its name: its category or kind. Empty if its name is unique. */
export function distinctionOf(channel: Channel): string {
  if (namesakesOf(channel).length === 0) return "";
  const { communityId, categoryId, type, forum } = channel;
  const category = categoriesIn(communityId).value?.find((one) => one.id === categoryId);
  const kind = forum ? text.forum.forum : type === "VOICE" && text.channel.voiceKind;
  return [category?.name, kind].filter(Boolean).join(", ");
}

/** The name of a channel for a list without categories: "chat (Games)". */
export function distinctName(channel: Channel): string {
  const distinction = distinctionOf(channel);
  return distinction ? `${channel.name} (${distinction})` : channel.name;
}

export function distinctNameOf(channelId: string | null | undefined) {
  const channel = channelId ? channelOf(channelId) : undefined;
  return channel && distinctName(channel);
}

/** The channels of a community. Those in the category of one channel come first, because a name most likely means them. */
export function channelsNear(communityId: string | undefined, channelId = ""): Channel[] {
  const near = channelOf(channelId)?.categoryId;
  const rank = ({ type, categoryId }: Channel) => (type === "VOICE" ? 2 : 0) + (categoryId === near ? 0 : 1);
  return [...((communityId && channelsIn(communityId).value) || [])].sort((a, b) => rank(a) - rank(b));
}
