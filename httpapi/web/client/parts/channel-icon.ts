import { Archive, Globe, Hash, type IconNode, Lock, MessagesSquare, Volume2 } from "lucide";
import type { Channel } from "../sdk/types";
import { isPublished, isRestricted } from "../state/permission";

/** The icon of a channel. */
export function channelIcon(channel: Channel | undefined): IconNode {
  if (channel?.archivedAt) return Archive;
  if (isPublished(channel)) return Globe;
  if (channel && isRestricted(channel)) return Lock;
  if (channel?.type === "VOICE") return Volume2;
  return channel?.forum ? MessagesSquare : Hash;
}
