import { contextMenu } from "../parts/context-menu";
import { openMenu } from "../parts/open";
import { GroupMenu } from "./group-menu";
import { MemberMenu } from "./member-menu";

/** The props that give a user's name or avatar its context menu. */
export const memberMenu = (userId: string, communityId?: string) =>
  contextMenu((anchor) => openMemberMenu(anchor, userId, communityId));

export const openMemberMenu = (anchor: Element, userId: string, communityId?: string) =>
  openMenu(MemberMenu, anchor, { userId, communityId });

/** The user whose name or avatar an element belongs to, in lists that handle the menus of all their rows. */
export const userAround = (target: Element) => target.closest<HTMLElement>("[data-user]")?.dataset.user;

export const openGroupMenu = (anchor: Element, groupId: string) => openMenu(GroupMenu, anchor, { groupId });
