import type { Channel, DirectGroup } from "../sdk/types";
import { channelsIn } from "./channel";
import { openRequestCount } from "./friend-request";
import { groups, isClosed } from "./group";
import { isMuted, muteOf } from "./mute";
import { unreadOf } from "./unread";

// Which unread messages the lists show. Whatever is muted shows only its mentions, and archived channels show nothing.

/** A highlight and a number. */
export interface Marks {
  isUnread: boolean;
  mentions: number;
}

export function marksOfChannel(channel: Pick<Channel, "id" | "archivedAt"> & Partial<Channel>): Marks {
  if (channel.archivedAt) return { isUnread: false, mentions: 0 };
  const { messages, mentions } = unreadOf(channel.id);
  return { isUnread: messages > 0 && !isMuted(channel), mentions };
}

export function marksOfCommunity(id: string): Marks {
  const channels = (channelsIn(id).value ?? []).map(marksOfChannel);
  return {
    isUnread: channels.some(({ isUnread }) => isUnread) && !muteOf(id),
    mentions: channels.reduce((sum, { mentions }) => sum + mentions, 0),
  };
}

/** The number on a direct message group. */
export function badgeOfGroup({ id }: Pick<DirectGroup, "id">): number {
  const { messages, mentions } = unreadOf(id);
  if (isClosed(id)) return 0;
  return muteOf(id) ? mentions : Math.max(messages, mentions);
}

/** The number on the link to friends and direct messages. */
export const badgeOfDirectMessages = (): number =>
  (groups.value ?? []).reduce((sum, group) => sum + badgeOfGroup(group), openRequestCount.value);
