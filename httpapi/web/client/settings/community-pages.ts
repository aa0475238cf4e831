import type { Action } from "../sdk/types";
import { permissionsIn } from "../state/community-permission";
import { mayInCommunity, mayOnServer } from "../state/permission";
import { hasTopRole } from "../state/rank";

const restoringInChannels: Action[] = ["DELETE_ANY_MESSAGE", "DELETE_MESSAGE", "MANAGE_THREADS"];

/** The pages of a community's settings. The user sees a page if he has one of its permissions. */
const permissionsByPage = {
  overview: ["UPDATE_COMMUNITY", "DELETE_COMMUNITY"],
  channels: ["UPDATE_CHANNEL", "CREATE_CHANNEL", "DELETE_CHANNEL"],
  roles: ["UPDATE_ROLE", "CREATE_ROLE", "UPDATE_MEMBER"],
  members: ["UPDATE_MEMBER", "KICK_USER", "BAN_USER", "TIMEOUT_USER", "MANAGE_NICKNAMES", "CREATE_MEMBER"],
  joining: ["UPDATE_COMMUNITY"],
  groups: ["CREATE_ALIAS_GROUP", "UPDATE_ALIAS_GROUP"],
  emoji: ["MANAGE_EMOJIS"],
  stickers: ["MANAGE_EMOJIS"],
  soundboard: ["CREATE_SOUNDBOARD_SOUND", "DELETE_SOUNDBOARD_SOUND"],
  bots: ["UPDATE_COMMUNITY"],
  invites: ["CREATE_INVITE", "UPDATE_COMMUNITY"],
  reports: ["DELETE_ANY_MESSAGE"],
  automod: ["UPDATE_COMMUNITY"],
  raids: ["KICK_USER"],
  bans: ["VIEW_BAN_LIST"],
  // As in trashKinds of actors/community/trash.go.
  trash: [
    ...restoringInChannels,
    "DELETE_ROLE",
    "UPDATE_CHANNEL",
    "UPDATE_MEMBER",
    "UPDATE_COMMUNITY",
    "KICK_USER",
    "UNBAN_USER",
    "DELETE_ALIAS_GROUP",
    "MANAGE_EMOJIS",
    "DELETE_SOUNDBOARD_SOUND",
    "MANAGE_EVENTS",
  ],
  log: ["VIEW_MODERATION_LOGS"],
} satisfies Record<string, Action[]>;

export type ManagePage = keyof typeof permissionsByPage;

const restoresChannelContent = (communityId: string) =>
  (mayInCommunity("DELETE_CHANNEL", communityId) && hasTopRole(communityId)) ||
  [...(permissionsIn(communityId).value?.channels.values() ?? [])].some(({ actions }) =>
    restoringInChannels.some((action) => actions.includes(action)),
  );

/** The pages that the user may see. */
export const pagesFor = (communityId: string) =>
  (Object.keys(permissionsByPage) as ManagePage[]).filter(
    (page) =>
      permissionsByPage[page].some((action: Action) => mayInCommunity(action, communityId)) ||
      (page === "trash" && restoresChannelContent(communityId)) ||
      (page === "invites" && mayOnServer("READ_INSTANCE_INVITE")),
  );

/** The first settings page that the user may see, if any. */
export const firstPage = (communityId: string) => pagesFor(communityId)[0];
