import { openConfirm } from "../parts/confirm";
import type { Category, Channel, Override, Role } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { isPublished, mayInCommunity } from "../state/permission";
import { isMemberRole, rolesIn } from "../state/role";
import { text } from "../text";
import { list } from "../text/format";
import { read } from "../wire/connection";
import { isOpenToMembers } from "./offline-rule";

// Which changes take public pages offline. A warning is a sentence, or empty if the change takes none.

/** Makes a change: immediately if there is no warning, and otherwise if the user confirms it. */
export async function afterWarning(warning: string, action: () => Promise<unknown>) {
  if (warning)
    openConfirm({
      title: text.publication.offlineTitle,
      note: warning,
      button: text.publication.offlineButton,
      action,
    });
  else await action();
}

/** For deleting channels, or making them private. */
export function warningForClosing(channels: readonly Channel[]): string {
  const names = channels.filter(isPublished).map(({ name }) => `#${name}`);
  return names.length > 0 ? text.publication.offlineNote(list(names)) : "";
}

const publishedIn = async (communityId: string) => (await channelsIn(communityId).settled())?.filter(isPublished) ?? [];

/** For giving a channel or category new overrides. */
export async function warningForOverrides(of: Channel | Category, overrides: readonly Override[]): Promise<string> {
  const { id, communityId } = of;
  const isAffected = (channel: Channel) =>
    channel.id === id || (channel.categoryId === id && channel.permissionsSynced);
  const channels = (await publishedIn(communityId)).filter(isAffected);
  if (channels.length === 0) return "";
  const roles = mayInCommunity("READ_ROLE", communityId) ? await rolesIn(communityId).settled() : undefined;
  return isOpenToMembers(overrides, roles?.find(isMemberRole) ?? usualMemberRole) ? "" : warningForClosing(channels);
}

const usualMemberRole: Pick<Role, "id" | "actions"> = { id: "", actions: ["READ_CHANNEL", "READ_MESSAGE"] };

/** For giving a channel the overrides of a category. */
export async function warningForSync(channel: Channel, categoryId: string): Promise<string> {
  if (!isPublished(channel)) return "";
  const { overwrites } = await read("override.getOfCategory", { communityId: channel.communityId, id: categoryId });
  return warningForOverrides(channel, overwrites);
}

/** For saving a role, which has its new permissions. */
export async function warningForRole(communityId: string, role: Role): Promise<string> {
  if (!isMemberRole(role) || isOpenToMembers([], role)) return "";
  const maySeeOverrides = mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", communityId);
  const all = maySeeOverrides ? await read("override.list", { communityId }) : [];
  const staysOpen = ({ id }: Channel) =>
    all.some(({ channelId, overwrites }) => channelId === id && isOpenToMembers(overwrites, role));
  return warningForClosing((await publishedIn(communityId)).filter((channel) => !staysOpen(channel)));
}
