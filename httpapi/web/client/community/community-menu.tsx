import { Bell, BookOpen, Eye, FolderPlus, LogOut, Mail, Pencil, Plus, Settings, Tags, UserPlus } from "lucide";
import type { ComponentChildren } from "preact";
import { openNewCategory } from "../channel/category-dialogs";
import { openNewChannel } from "../channel/channel-menu";
import { MarkReadItem, MuteItem } from "../channel/mark-items";
import { openConfirm } from "../parts/confirm";
import { CopyId } from "../parts/copy-id";
import { Menu, MenuItem } from "../parts/menu";
import { type MenuProps, openDialog, openDialogOnDemand } from "../parts/open";
import { SelfRolesDialog } from "../role/self-roles";
import { ChooseViewedRole } from "../role/view-as-role";
import { firstPage } from "../settings/community-pages";
import { channelsIn } from "../state/channel";
import { communityOf } from "../state/community";
import { markEventsSeen, unreadEventsIn } from "../state/event";
import { joiningOf } from "../state/joining";
import { me } from "../state/me";
import { selfAssignableRoles } from "../state/member-role";
import { mayInCommunity, mayInvite } from "../state/permission";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { command } from "../wire/connection";
import { openInvite } from "./invite";
import { Welcome } from "./welcome";

/** The menu of a community. The community need not be the open one. */
export function CommunityMenu({
  communityId,
  children,
  ...menu
}: MenuProps & { communityId: string; children?: ComponentChildren }) {
  const name = communityOf(communityId)?.name ?? "";
  const channels = channelsIn(communityId).value ?? [];
  const firstSettingsPage = firstPage(communityId);
  return (
    <Menu label={name} titled {...menu}>
      <MarkReadItem
        conversations={channels}
        hasUnreadEvents={unreadEventsIn(communityId).length > 0}
        mark={() => markEverythingRead(communityId)}
      />
      {mayInvite(communityId) && (
        <MenuItem icon={UserPlus} onClick={() => openInvite(communityId)}>
          {text.invite.invite}
        </MenuItem>
      )}
      <MuteItem target={{ kind: "community", id: communityId }} />
      <MenuItem
        icon={Bell}
        onClick={() =>
          openDialogOnDemand(async () => (await import("./notifications")).CommunityNotifications, { communityId })
        }
      >
        {text.community.notifications}
      </MenuItem>
      <hr />
      {firstSettingsPage && (
        <MenuItem icon={Settings} onClick={() => go(pathOf.manage(communityId, firstSettingsPage))}>
          {text.community.settings}
        </MenuItem>
      )}
      {mayInCommunity("CREATE_CHANNEL", communityId) && (
        <MenuItem icon={Plus} onClick={() => openNewChannel(communityId)}>
          {text.channel.newChannel}
        </MenuItem>
      )}
      {mayInCommunity("UPDATE_CHANNEL", communityId) && (
        <MenuItem icon={FolderPlus} onClick={() => openNewCategory(communityId)}>
          {text.channel.newCategory}
        </MenuItem>
      )}
      {mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", communityId) && (
        <MenuItem icon={Eye} onClick={() => openDialog(ChooseViewedRole, { communityId })}>
          {text.override.viewAsRole}
        </MenuItem>
      )}
      <hr />
      {selfAssignableRoles(communityId).length > 0 && (
        <MenuItem icon={Tags} onClick={() => openDialog(SelfRolesDialog, { communityId })}>
          {text.role.choose}
        </MenuItem>
      )}
      {mayInCommunity("CHANGE_NICKNAME", communityId) && (
        <MenuItem
          icon={Pencil}
          onClick={() =>
            openDialogOnDemand(async () => (await import("../moderation/nickname")).ChangeNickname, {
              communityId,
              userId: me.value?.id ?? "",
            })
          }
        >
          {text.member.changeNickname}
        </MenuItem>
      )}
      {joiningOf(communityId).value?.rules && (
        <MenuItem icon={BookOpen} onClick={() => openDialog(Welcome, { communityId })}>
          {text.community.rules}
        </MenuItem>
      )}
      <MenuItem
        icon={Mail}
        onClick={() =>
          openDialogOnDemand(async () => (await import("../moderation/inquiry")).ContactModerators, { communityId })
        }
      >
        {text.staffMessage.contact}
      </MenuItem>
      <CopyId kind="community" id={communityId} communityId={communityId} />
      <hr />
      {children}
      <hr />
      <MenuItem icon={LogOut} danger onClick={() => confirmLeaving(communityId, name)}>
        {text.community.leave}
      </MenuItem>
    </Menu>
  );
}

const confirmLeaving = (communityId: string, name: string) =>
  openConfirm({
    title: text.community.leaveTitle(name),
    note: text.community.leaveNote,
    button: text.community.leave,
    action: () => command("member.leave", { communityId }),
  });

export const markEverythingRead = (communityId: string) =>
  Promise.all([command("receipt.markCommunity", { communityId }), markEventsSeen(communityId)]);
