import { Archive, Hash, type IconNode, Lock, MessagesSquare } from "lucide";
import { isRestricted } from "../state/channel";
import type { Channel } from "../wire/types";

/** The icon of a text channel or forum. */
export function channelIcon(channel: Channel | undefined): IconNode {
  if (channel?.archivedAt) return Archive;
  if (channel && isRestricted(channel)) return Lock;
  return channel?.forum ? MessagesSquare : Hash;
}
