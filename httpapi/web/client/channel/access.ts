import { channelMemberPages } from "../state/channel-member";
import { memberRoleIds } from "../state/member-role";
import { may } from "../state/permission";
import { read } from "../wire/connection";
import type { Category, Channel, ChannelOverrides } from "../wire/types";
import { limitedTo } from "./audience-draft";
import type { Override } from "./override-draft";
import { emptyOverride, isDenied } from "./override-draft";

export interface Access extends Pick<ChannelOverrides, "preset"> {
  stored: Override[];
  /** The same, but the readers of a private channel appear as overrides too. */
  shown: Override[];
  isSynced: boolean;
  /** The channel is private, and its members can't become overrides: they are too many, or the user may not. */
  staysPrivate: boolean;
}

/** Loads the permissions of a channel or category. */
export async function loadAccess(of: Channel | Pick<Category, "id" | "communityId">): Promise<Access> {
  const { id, communityId } = of;
  const answer = await ("type" in of
    ? read("override.get", { id })
    : read("override.getOfCategory", { communityId, id }));
  const stored = answer.overwrites as Override[];
  const isPrivate = "type" in of && of.isPrivate;
  const access = {
    preset: answer.preset,
    stored,
    shown: stored,
    isSynced: "permissionsSynced" in answer && answer.permissionsSynced,
    staysPrivate: isPrivate,
  };
  if (!isPrivate || !may("UPDATE_CHANNEL", of) || !may("READ_MEMBER", of)) return access;
  const { rows, next } = await channelMemberPages(id)();
  if (next) return access;
  const readers: Override[] = [];
  await Promise.all(rows.map(({ userId }) => memberRoleIds(communityId, userId).settled()));
  for (const { userId } of rows) {
    const roleIds = memberRoleIds(communityId, userId).peek()?.roleIds ?? [];
    if (!isDenied(stored, "READ_CHANNEL", userId, roleIds)) readers.push(emptyOverride("MEMBER", userId));
  }
  return { ...access, shown: limitedTo(stored, readers), staysPrivate: false };
}
