import { text } from "../text";
import type { Channel } from "../wire/types";
import { categoriesIn } from "./category";
import { channelOf, channelsIn } from "./channel";

/** What tells a channel from others with its name: its category or kind. Empty if its name is unique. */
export function distinctionOf({ id, name, communityId, categoryId, type, forum }: Channel): string {
  const namesakes = channelsIn(communityId).value?.filter((other) => other.name === name && other.id !== id) ?? [];
  if (namesakes.length === 0) return "";
  const category = categoriesIn(communityId).value?.find((one) => one.id === categoryId);
  const kind = forum ? text.forum.forum : type === "VOICE" && text.channel.voiceChannel;
  return [category?.name, kind].filter(Boolean).join(", ");
}

/** The name of a channel for a list without categories: "chat (Games)". */
export function distinctName(channel: Channel): string {
  const distinction = distinctionOf(channel);
  return distinction ? `${channel.name} (${distinction})` : channel.name;
}

/** The channels of a community. Those in the category of one channel come first, because a name most likely means them. */
export function channelsNear(communityId: string | undefined, channelId = ""): Channel[] {
  const near = channelOf(channelId)?.categoryId;
  const rank = ({ type, categoryId }: Channel) => (type === "VOICE" ? 2 : 0) + (categoryId === near ? 0 : 1);
  return [...((communityId && channelsIn(communityId).value) || [])].sort((a, b) => rank(a) - rank(b));
}
