import type { CommunityTrashItem } from "../sdk/types";
import { text } from "../text";
import { command } from "../wire/connection";

export const isSanction = ({ kind }: CommunityTrashItem) => kind === "KICK" || kind === "BAN";

/** What has happened, such as "3 messages deleted". A newer server can have more kinds. */
export function summaryOf({ kind, count }: CommunityTrashItem): string {
  const summaries: Record<string, string | ((count: number) => string)> = text.trash.summaries;
  const summary = summaries[kind] ?? kind;
  return typeof summary === "string" ? summary : summary(count);
}

export async function restoreItem(
  communityId: string,
  { id, kind }: CommunityTrashItem,
): Promise<{ restoring?: boolean; warning?: string }> {
  if (kind !== "CHANNEL") return command("trash.restore", { communityId, itemId: id });
  const { madePrivate, channel } = await command("channel.restore", { communityId, channelId: id });
  return madePrivate ? { warning: text.trash.madePrivate(channel.name) } : {};
}

export const purgeItem = (communityId: string, { id, kind }: CommunityTrashItem) =>
  kind === "CHANNEL"
    ? command("channel.purge", { communityId, channelId: id })
    : command("trash.purge", { communityId, itemId: id });
