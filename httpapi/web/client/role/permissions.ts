import type { Action } from "../sdk/types";
import { text } from "../text";

/**
 * The permissions that the settings of a role show, in groups. A permission may consist of several actions of the
 * server that are useful only together. Actions that the server never checks are left out, and those of future
 * features go with the action from which they were split.
 */
const actionsByPermission = {
  talking: {
    read: ["READ_COMMUNITY", "READ_CHANNEL", "READ_MESSAGE"],
    write: ["CREATE_MESSAGE"],
    reply: ["REPLY_IN_THREADS"],
    embed: ["EMBED_LINKS"],
    attach: ["ATTACH_FILES"],
    polls: ["CREATE_POLL"],
    react: ["CREATE_REACTION", "DELETE_REACTION"],
    mentionEveryone: ["MENTION_EVERYONE"],
    mentionGroups: ["READ_ALIAS_GROUP", "READ_ALIAS_GROUP_MEMBER"],
    pin: ["PIN_MESSAGE", "UNPIN_MESSAGE"],
  },
  calls: {
    join: ["JOIN_CHANNEL"],
    speak: ["SPEAK"],
    soundboard: ["READ_SOUNDBOARD_SOUND"],
    video: ["VIDEO"],
    share: ["SCREEN_SHARE"],
    replay: ["CAPTURE_REPLAY"],
    mute: ["MUTE_PARTICIPANT", "MOVE_PARTICIPANT"],
  },
  people: {
    seeMembers: ["READ_MEMBER"],
    nickname: ["CHANGE_NICKNAME"],
    nicknames: ["MANAGE_NICKNAMES"],
    invite: ["CREATE_INVITE"],
    addMembers: ["CREATE_MEMBER"],
    removeMembers: ["DELETE_MEMBER"],
    giveRoles: ["READ_ROLE", "UPDATE_MEMBER"],
  },
  order: {
    deleteMessages: ["DELETE_ANY_MESSAGE"],
    threads: ["MANAGE_THREADS"],
    timeout: ["TIMEOUT_USER"],
    kick: ["KICK_USER"],
    ban: ["BAN_USER"],
    unban: ["UNBAN_USER"],
    seeBans: ["VIEW_BAN_LIST"],
    seeLog: ["VIEW_MODERATION_LOGS"],
  },
  running: {
    about: ["UPDATE_COMMUNITY"],
    emoji: ["MANAGE_EMOJIS"],
    createEvents: ["CREATE_EVENTS"],
    manageEvents: ["MANAGE_EVENTS"],
    addSounds: ["CREATE_SOUNDBOARD_SOUND"],
    deleteSounds: ["DELETE_SOUNDBOARD_SOUND"],
    channels: ["CREATE_CHANNEL", "UPDATE_CHANNEL"],
    webhooks: ["MANAGE_WEBHOOKS"],
    overrides: ["MANAGE_CHANNEL_PERMISSIONS"],
    deleteChannels: ["DELETE_CHANNEL"],
    groups: [
      "CREATE_ALIAS_GROUP",
      "UPDATE_ALIAS_GROUP",
      "DELETE_ALIAS_GROUP",
      "CREATE_ALIAS_GROUP_MEMBER",
      "UPDATE_ALIAS_GROUP_MEMBER",
      "DELETE_ALIAS_GROUP_MEMBER",
    ],
    roles: ["CREATE_ROLE", "UPDATE_ROLE", "DELETE_ROLE"],
    deleteCommunity: ["DELETE_COMMUNITY"],
  },
} satisfies Record<string, Record<string, Action[]>>;

type Groups = typeof actionsByPermission;
export type PermissionGroup = keyof Groups;
export type Permission = { [G in PermissionGroup]: keyof Groups[G] }[PermissionGroup];

/** Permissions with which a member can do lasting damage. The settings mark them. */
const powerful = new Set<Permission>(["giveRoles", "overrides", "roles", "deleteCommunity"]);

/** The permissions that a self-assignable role can have. */
const everyday = new Set<Permission>([
  "reply",
  "read",
  "write",
  "embed",
  "attach",
  "polls",
  "react",
  "mentionGroups",
  "join",
  "speak",
  "soundboard",
  "video",
  "share",
  "replay",
  "seeMembers",
  "nickname",
]);

export interface PermissionEntry {
  key: Permission;
  name: string;
  hint: string;
  actions: Action[];
  powerful: boolean;
  everyday: boolean;
}

/** All permissions in groups, with names and hints in the user's language. */
export const permissions = (): { name: string; entries: PermissionEntry[] }[] =>
  (Object.keys(actionsByPermission) as PermissionGroup[]).map((group) => ({
    name: text.role.permissionGroups[group],
    entries: (Object.entries(actionsByPermission[group]) as [Permission, Action[]][]).map(([key, actions]) => {
      const { name, hint } = text.role.permissions[key];
      return { key, name, hint, actions, powerful: powerful.has(key), everyday: everyday.has(key) };
    }),
  }));

/** The name of the permission that includes an action. */
export const permissionNameOf = (action: string) =>
  permissions()
    .flatMap(({ entries }) => entries)
    .find(({ actions }) => actions.includes(action as Action))?.name;
