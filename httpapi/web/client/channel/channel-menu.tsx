import { Archive, ArchiveRestore, Copy, Settings, Trash2, Users } from "lucide";
import { openConfirm } from "../parts/confirm";
import { MenuItem } from "../parts/menu";
import { openDialogOnDemand } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { Channel } from "../sdk/types";
import { warningForClosing } from "../settings/offline-warning";
import { UndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { may, mayInCommunity } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import { MoveItems } from "./move-items";

export const openChannelSettings = (channel: Channel, firstTab?: string) =>
  openDialogOnDemand(async () => (await import("./channel-edit")).EditChannel, { channel, firstTab });

export const openNewChannel = (communityId: string, categoryId?: string, original?: Channel) =>
  openDialogOnDemand(async () => (await import("./new-channel")).NewChannel, { communityId, categoryId, original });

export const confirmChannelDeletion = (channel: Channel) =>
  openConfirm({
    title: text.channel.deleteChannelTitle(channel.name),
    note: (
      <>
        {warningForClosing([channel])} {text.channel.deleteChannelNote} <UndoNote by="channel" />
      </>
    ),
    button: text.channel.deleteChannel,
    action: () => command("channel.delete", { id: channel.id }).then(() => offerUndo(channel.communityId, channel.id)),
  });

/** Archives a channel after a confirmation, or restores it. */
export function setArchived({ id, name }: Channel, archived: boolean) {
  const action = () => command("channel.update", { id, archived });
  if (!archived) return action().catch(toastFailure);
  const texts = {
    title: text.channel.archiveTitle(name),
    note: text.channel.archiveNote,
    button: text.channel.archive,
  };
  return openConfirm({ ...texts, action });
}

/** The entries of a channel's menu that manage the channel, as far as the user may. */
export function ManageChannelItems({ channel }: { channel: Channel }) {
  const mayChange = may("UPDATE_CHANNEL", channel);
  const hasSettings =
    mayChange ||
    mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", channel.communityId) ||
    (channel.type === "TEXT" && may("MANAGE_WEBHOOKS", channel));
  const maySeePeople =
    channel.isPrivate &&
    may("READ_MEMBER", channel) &&
    (may("CREATE_MEMBER", channel) || may("DELETE_MEMBER", channel));
  return (
    <>
      {(hasSettings || maySeePeople) && (
        <MenuItem icon={hasSettings ? Settings : Users} onClick={() => openChannelSettings(channel)}>
          {hasSettings ? text.channel.channelSettings : text.channel.channelPeople}
        </MenuItem>
      )}
      {may("CREATE_CHANNEL", channel) && may("MANAGE_CHANNEL_PERMISSIONS", channel) && (
        <MenuItem icon={Copy} onClick={() => openNewChannel(channel.communityId, undefined, channel)}>
          {text.channel.duplicate}
        </MenuItem>
      )}
      {mayInCommunity("UPDATE_CHANNEL", channel.communityId) && <MoveItems item={channel} />}
      <hr />
      {mayChange && (
        <MenuItem
          icon={channel.archivedAt ? ArchiveRestore : Archive}
          onClick={() => setArchived(channel, !channel.archivedAt)}
        >
          {channel.archivedAt ? text.channel.restore : text.channel.archive}
        </MenuItem>
      )}
      {may("DELETE_CHANNEL", channel) && (
        <MenuItem icon={Trash2} danger onClick={() => confirmChannelDeletion(channel)}>
          {text.channel.deleteChannel}
        </MenuItem>
      )}
    </>
  );
}
