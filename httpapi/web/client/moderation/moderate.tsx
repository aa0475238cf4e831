import { Ban, DoorOpen, Info, Pencil, Tags, Timer, Trash2, TriangleAlert } from "lucide";
import { MenuItem } from "../parts/menu";
import { openDialog, openDialogOnDemand } from "../parts/open";
import { MemberRoles } from "../role/member-roles";
import type { Action, Message } from "../sdk/types";
import { me } from "../state/me";
import type { ChannelRef } from "../state/permission";
import { may, mayInCommunity, maySanction } from "../state/permission";
import { mayChangeRolesOf, outranks } from "../state/rank";
import { go, pathOf } from "../state/route";
import { userOf } from "../state/user";
import { text } from "../text";
import { ChangeNickname } from "./nickname";
import { RemoveMessage } from "./remove-message";
import type { Sanction } from "./sanction";
import { SanctionDialog } from "./sanction";

interface Props {
  communityId: string;
  userId: string;
  /** The message and its channel, if this is the menu of a message. */
  message?: Message & { channel: ChannelRef };
}

/** The entries for moderators in the menus of messages, members and profiles. */
export function ModerationItems({ communityId, userId, message }: Props) {
  const member = userOf(userId) ?? { id: userId };
  const mayActOn = (permission: Action) =>
    maySanction(permission, member, communityId) && outranks(communityId, userId);
  const mayRename = () =>
    userId === me.value?.id
      ? mayInCommunity("CHANGE_NICKNAME", communityId) || mayInCommunity("MANAGE_NICKNAMES", communityId)
      : mayActOn("MANAGE_NICKNAMES");
  const openSanction = (kind: Sanction) => () => openDialog(SanctionDialog, { communityId, userId, kind });
  return (
    <>
      {message && userId !== me.value?.id && may("DELETE_ANY_MESSAGE", message.channel) && (
        <MenuItem icon={Trash2} danger onClick={() => openDialog(RemoveMessage, { message })}>
          {text.moderation.removeMessage}
        </MenuItem>
      )}
      {!message && mayInCommunity("VIEW_BAN_LIST", communityId) && (
        <MenuItem icon={Info} onClick={() => go(pathOf.member(communityId, userId))}>
          {text.moderation.memberPage}
        </MenuItem>
      )}
      {!message && mayInCommunity("UPDATE_MEMBER", communityId) && mayChangeRolesOf(communityId, userId) && (
        <MenuItem icon={Tags} onClick={() => openDialog(MemberRoles, { communityId, userId })}>
          {text.member.changeRoles}
        </MenuItem>
      )}
      {!message && mayRename() && (
        <MenuItem icon={Pencil} onClick={() => openDialog(ChangeNickname, { communityId, userId })}>
          {text.member.changeNickname}
        </MenuItem>
      )}
      {mayActOn("TIMEOUT_USER") && !userOf(userId)?.bot && (
        <MenuItem
          icon={TriangleAlert}
          onClick={() =>
            openDialogOnDemand(async () => (await import("./warning")).WarningDialog, { communityId, userId })
          }
        >
          {text.staffMessage.warn}
        </MenuItem>
      )}
      {mayActOn("TIMEOUT_USER") && (
        <MenuItem icon={Timer} onClick={openSanction("timeout")}>
          {text.moderation.timeout}
        </MenuItem>
      )}
      {mayActOn("KICK_USER") && (
        <MenuItem icon={DoorOpen} danger onClick={openSanction("kick")}>
          {text.moderation.kick}
        </MenuItem>
      )}
      {mayActOn("BAN_USER") && (
        <MenuItem icon={Ban} danger onClick={openSanction("ban")}>
          {text.moderation.ban}
        </MenuItem>
      )}
    </>
  );
}
