import type { Category, Channel, ChannelOverrides } from "../sdk/types";
import { channelMemberPages, channelMembers } from "../state/channel-member";
import { me } from "../state/me";
import { memberRoleIds } from "../state/member-role";
import { may } from "../state/permission";
import { command, read } from "../wire/connection";
import { patiently } from "../wire/patiently";
import { audienceOf, limitedTo } from "./audience-draft";
import type { Override } from "./override-draft";
import { countChanges, emptyOverride, isDenied } from "./override-draft";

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
    const roleIds = memberRoleIds(communityId, userId).peek()?.roleIds;
    if (!roleIds) return access;
    if (!isDenied(stored, "READ_CHANNEL", userId, roleIds)) readers.push(emptyOverride("MEMBER", userId));
  }
  return { ...access, shown: limitedTo(stored, readers), staysPrivate: false };
}

/** The members of a private channel after a change, if they alone still say who sees it. Then it stays private. */
export function privateMembersOf({ stored, shown }: Access, overrides: readonly Override[]): string[] | undefined {
  if (shown === stored || audienceOf(stored).length > 0) return undefined;
  const ids = audienceOf(overrides).flatMap(({ userId }) => userId ?? []);
  const asList = limitedTo(
    [],
    ids.map((id) => emptyOverride("MEMBER", id)),
  );
  return countChanges(asList, audienceOf(overrides)) === 0 ? ids : undefined;
}

/** The user leaves last, because that can end their right to go on. */
export async function setPrivateMembers(channelId: string, ids: string[]) {
  const isOwn = (id: string) => Number(id === me.peek()?.id);
  const before = (await channelMemberPages(channelId)()).rows
    .map(({ userId }) => userId)
    .sort((a, b) => isOwn(a) - isOwn(b));
  for (const userId of ids)
    if (!before.includes(userId)) await patiently(() => command("channelmember.add", { channelId, userId }));
  for (const userId of before)
    if (!ids.includes(userId)) await patiently(() => command("channelmember.remove", { channelId, userId }));
  channelMembers(channelId).invalidate();
}
