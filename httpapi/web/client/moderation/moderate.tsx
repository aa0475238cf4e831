import { Ban, DoorOpen, Gavel, Info, Pencil, Tags, Timer, TriangleAlert } from "lucide";
import type { ComponentChild } from "preact";
import { MenuItem, Submenu } from "../parts/menu";
import { openDialog, openDialogOnDemand } from "../parts/open";
import { MemberRoles } from "../role/member-roles";
import type { Action } from "../sdk/types";
import { me } from "../state/me";
import { mayInCommunity, maySanction } from "../state/permission";
import { mayChangeRolesOf, outranks } from "../state/rank";
import { go, pathOf } from "../state/route";
import { userOf } from "../state/user";
import { text } from "../text";
import type { Sanction } from "./sanction";

interface Member {
  communityId: string;
  userId: string;
}

const mayActOn = (permission: Action, { communityId, userId }: Member) =>
  maySanction(permission, userOf(userId) ?? { id: userId }, communityId) && outranks(communityId, userId);

/** The menu entries that show and edit a member, as far as the user may. */
export function ManageMemberItems(member: Member) {
  const { communityId, userId } = member;
  const mayRename =
    userId === me.value?.id
      ? mayInCommunity("CHANGE_NICKNAME", communityId) || mayInCommunity("MANAGE_NICKNAMES", communityId)
      : mayActOn("MANAGE_NICKNAMES", member);
  return (
    <>
      {mayInCommunity("VIEW_BAN_LIST", communityId) && (
        <MenuItem icon={Info} onClick={() => go(pathOf.member(communityId, userId))}>
          {text.moderation.memberPage}
        </MenuItem>
      )}
      {mayInCommunity("UPDATE_MEMBER", communityId) && mayChangeRolesOf(communityId, userId) && (
        <MenuItem icon={Tags} onClick={() => openDialog(MemberRoles, member)}>
          {text.member.changeRoles}
        </MenuItem>
      )}
      {mayRename && (
        <MenuItem
          icon={Pencil}
          onClick={() => openDialogOnDemand(async () => (await import("./nickname")).ChangeNickname, member)}
        >
          {text.member.changeNickname}
        </MenuItem>
      )}
    </>
  );
}

/** The menu entries for the sanctions that the user may impose on a member, the mildest first. */
function sanctionItems(member: Member) {
  const warn = () => openDialogOnDemand(async () => (await import("./warning")).WarningDialog, member);
  const open = (kind: Sanction) => () =>
    openDialogOnDemand(async () => (await import("./sanction")).SanctionDialog, { ...member, kind });
  return [
    mayActOn("TIMEOUT_USER", member) && !userOf(member.userId)?.bot && (
      <MenuItem icon={TriangleAlert} onClick={warn}>
        {text.staffMessage.warn}
      </MenuItem>
    ),
    mayActOn("TIMEOUT_USER", member) && (
      <MenuItem icon={Timer} onClick={open("timeout")}>
        {text.moderation.timeout}
      </MenuItem>
    ),
    mayActOn("KICK_USER", member) && (
      <MenuItem icon={DoorOpen} danger onClick={open("kick")}>
        {text.moderation.kick}
      </MenuItem>
    ),
    mayActOn("BAN_USER", member) && (
      <MenuItem icon={Ban} danger onClick={open("ban")}>
        {text.moderation.ban}
      </MenuItem>
    ),
  ];
}

/** The entries for a member on the pages for moderators, where sanctions need no submenu. */
export const ModerationItems = (member: Member) => (
  <>
    <ManageMemberItems {...member} />
    <hr />
    {sanctionItems(member)}
  </>
);

/** The submenu with the entries `first` and the sanctions of a member, unless it would be empty. */
export function ModerateSubmenu({ member, first = [] }: { member?: Member; first?: ComponentChild[] }) {
  const sanctions = member ? sanctionItems(member) : [];
  if (![...first, ...sanctions].some(Boolean)) return null;
  return (
    <Submenu icon={Gavel} label={text.moderation.moderate}>
      {first}
      <hr />
      {sanctions}
    </Submenu>
  );
}
