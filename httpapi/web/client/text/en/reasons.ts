import { bytes } from "../format";
import type { ReasonTexts } from "../reasons";

const autoModCauses = {
  WORDS: "This has words that this community doesn't allow.",
  LINKS: "This has a link that this community doesn't allow.",
  INVITES: "This community doesn't allow invite links.",
  MENTIONS: "This has too many mentions.",
  REPEATS: "You just sent this in other channels.",
  NEW_ACCOUNTS: "Your account is too new to send messages here.",
  LENGTH: "This is too long to check. Send it in shorter parts.",
};

/** Why the server has refused a request, by the errorCode. */
export const reasons: ReasonTexts = {
  // The server
  BOT_OFFLINE: "This bot is offline. Try again later.",
  COMMAND_NOT_FOUND: "This command isn't available here anymore.",
  COMPONENT_NOT_FOUND: "This button or menu doesn't work anymore.",
  DISK_FULL: "The server's disk is full. Try again later, or tell its operator.",
  INTERACTION_NOT_FOUND: "This form has expired. Open it again to submit it.",
  NOT_CONFIRMED: "The change was saved, but may not apply everywhere yet. Try again.",
  ORIGIN_NOT_ALLOWED: "The server doesn't accept requests from this address. Tell its operator.",
  SERVER_BUSY: "The server is busy. Try again in a moment.",
  TOO_MANY_CONNECTIONS: "There are too many connections. Close other tabs, or try again later.",

  // Single sign-on
  SSO_ACCOUNT_EXISTS:
    "An account with your email address already exists. Log in to it, then link this provider in your settings.",
  SSO_ALREADY_LINKED: "One of these two accounts is already linked to another one. Unlink it first.",
  SSO_ATTEMPT_INVALID: "This attempt has expired, or was started in another browser or at another address. Try again.",
  SSO_DENIED: "The login was canceled, or the identity provider refused it.",
  SSO_ISSUER_INVALID: "Enter a URL that starts with https:// and has no query. HTTP works only for localhost.",
  SSO_ISSUER_TAKEN: "Another provider already has this issuer URL.",
  SSO_LOGIN_NOT_FRESH: "The identity provider didn't ask you to log in again. Log out there, then try again.",
  SSO_NOT_ALLOWED: "That account doesn't have access to this server. Ask a server admin.",
  SSO_NOT_LINKED:
    "That account isn't linked to one on this server. Log in another way and link it in your settings, or ask for an invite.",
  SSO_OTHER_ACCOUNT: "You used a different account at the identity provider. Try again with the one you've linked.",
  SSO_PROVIDER_FAILED:
    "The identity provider is unreachable or isn't set up correctly. Try again, or tell a server admin.",
  SSO_PROVIDER_NEEDED: "At least one provider must allow logins while single sign-on is required.",
  SSO_PROVIDER_NOT_FOUND: "This identity provider isn't available anymore.",
  SSO_REQUIRED: "This server requires single sign-on. Only its owners can log in with a password or passkey.",
  TOO_MANY_SSO_PROVIDERS: "A server can have up to 20 identity providers.",

  // Nodes
  DRAIN_INCOMPLETE: "Some clients or actors didn't move in time. They will move when the node stops.",
  LAST_NODE: "No other node can take over. Start another node first.",
  STORAGE_NOT_SHARED: "Not every node can reach the server's files. Give all nodes the same storage.",

  // Sessions and accounts
  ACCOUNT_BANNED: "This account has been banned from this server.",
  ACCOUNT_BEING_DELETED: "This account is already being deleted.",
  EMAIL_TAKEN: "This email address is already in use.",
  EMAIL_LINK_INVALID: "This link has expired or was already used. You can request a new one in your settings.",
  EMAIL_OTHER_ACCOUNT: "This link is for another account. Log out, then open it again.",
  EMAIL_NOT_CONFIGURED: "Email isn't set up on this server.",
  TOO_MANY_EMAILS: "Too many emails have been requested. Try again tomorrow.",
  SECRET_UNREADABLE: "The server can't decrypt the stored secret. Use another method, or ask a server admin.",
  EXPORT_RUNNING: "Your data is already being exported.",
  LAST_OWNER: "You're this server's only owner. Make someone else an owner first.",
  LINK_NEEDS_OWNER:
    "Only an owner can create this link. This user has access to conversations or permissions you don't.",
  OWNER_REQUIRED: "Only an owner of this server can do that.",
  PASSWORD_INCORRECT: "Incorrect password.",
  PASSWORD_TOO_LONG: "This password is too long.",
  CHALLENGE_EXPIRED: "This attempt has expired. Start again.",
  CODE_INCORRECT: "This code is incorrect or has already been used.",
  FACTOR_SETUP_REQUIRED:
    "This server requires two-factor authentication for moderators and admins. Set it up in your security settings.",
  LAST_LOGIN_METHOD: "This is your only way to log in. Add another one first.",
  OWN_FACTOR_MISSING: "Set up two-factor authentication for your own account first.",
  PASSKEY_REFUSED: "Couldn't verify this passkey. It may have been removed from your account.",
  REAUTHENTICATION_REQUIRED: "Confirm it's you, then try again.",
  SECOND_FACTOR_REQUIRED: "This account uses two-factor authentication.",
  TOO_MANY_CODES: "Too many incorrect codes. Try again later, or use a backup code.",
  TOO_MANY_PASSKEYS: "You've reached the limit for passkeys. Remove one first.",
  REGISTRATION_CLOSED: "This server isn't accepting new accounts.",
  RESET_LINK_INVALID: "This link is no longer valid. Ask for a new one.",
  SETUP_DONE: "This server is already set up. Reload the page to log in.",
  TARGET_IS_OWNER: "You can't do that to an owner of this server.",
  TARGET_IS_SELF: "You can't do that to your own account.",
  USERNAME_TAKEN: "This username is taken.",
  USER_NOT_FOUND: "This user doesn't exist.",

  // Communities, channels and members
  ALREADY_MEMBER: "This user is already a member.",
  BANNED_FROM_COMMUNITY: "You're banned from this community.",
  CHANNEL_ARCHIVED: "This channel is archived, so it can only be read.",
  DENIED_IN_CHANNEL: "You don't have permission to do that in this channel.",
  LOCKS_OUT: "This change would hide the channel from you.",
  RULES_NOT_ACCEPTED: "Accept the community's rules first.",
  AUTOMOD_BLOCKED: ({ autoMod }) =>
    `Blocked by AutoMod: ${autoMod?.explanation || autoModCauses[autoMod?.cause ?? "WORDS"]}`,
  TOO_MANY_AUTOMOD_RULES: "A community can have up to 20 AutoMod rules.",
  HIDES_FROM_HIGHER_ROLE:
    "This would hide a channel from a member with a higher role. Keep their access, or ask them to make the change.",
  INVITES_PAUSED: "This community has paused its invites. Keep your link and try again later.",
  MEMBER_HELD: "New members are on hold. For now, you can only read.",
  MEMBER_UNVERIFIED: "You can only read until this community's waiting period ends.",
  DM_WHILE_HELD: "You can message this community's members once your waiting period ends.",
  UPGRADE_IN_PROGRESS: "The server is being upgraded. Try again when the upgrade is complete.",
  CHANNEL_HIDDEN: "This would change access to a channel that's hidden from you. Ask a member with the top role.",
  CHANNEL_NAME_TAKEN:
    "A channel with this name already exists. Names must be unique across all categories, including archived channels.",
  CHANNEL_NOT_PRIVATE: "This only works in private channels.",
  COMMUNITY_NAME_TAKEN: "A community with this name already exists.",
  INVITE_DISABLED: "This invite has been disabled. Ask for a new one.",
  INVITE_EXHAUSTED: "This invite has no uses left. Ask for a new one.",
  INVITE_EXPIRED: "This invite has expired. Ask for a new one.",
  INVITE_LIMIT_REACHED: "Too many people have signed up with member invites today. Try again tomorrow.",
  INVITE_NOT_FOUND: "This invite is no longer valid. Ask for a new one.",
  MEMBERSHIP_REQUIRED: "Only members can do that.",
  MEMBER_NOT_FOUND: "This user isn't a member.",
  RETENTION_NOT_ALLOWED: "Only members who can delete the channel or community can change its retention period.",
  TOO_MANY_CATEGORIES: "This community has reached its limit of 100 categories.",
  TOO_MANY_CHANNELS: "This community has reached its channel limit.",

  // Roles and moderation
  ADMIN_PERMISSION_REQUIRED: "The Admin role must keep the permission to edit roles.",
  DEFAULT_ROLE: "Default roles can't be renamed or deleted.",
  LAST_ADMIN: ({ communities }) =>
    `${communities ? `This account is the only admin of ${communities.join(", ")}` : "A community must keep an admin"}. Assign the Admin role to another member, or delete the community first.`,
  BAN_IS_LONGER: "This user is already banned for longer. To shorten the ban, you need permission to unban members.",
  NOT_BANNED: "This user isn't banned.",
  REPORT_NOT_FOUND: "This report is already closed, or its message was deleted.",
  TOO_MANY_REPORTS: "You've sent too many reports. Try again later.",
  NO_REVIEWER:
    "Couldn't send the report, because this server has no one else to review it. You can block the user instead.",
  NOTE_NOT_FOUND: "This note was already deleted.",
  TOO_MANY_NOTES: "This user has too many notes. Delete some first.",
  NOT_TIMED_OUT: "This member isn't timed out.",
  OUTRANKED: "You can't do that: it affects a member or role at or above your highest role.",
  PERMISSION_NOT_FOR_SERVER: "Server roles can't have some of these permissions.",
  PERMISSION_NOT_HELD: "You can't grant permissions that you don't have.",
  ROLE_ALREADY_ASSIGNED: "This user already has this role.",
  ROLE_IN_USE: "This role is still assigned. Remove it from everyone first.",
  ROLE_NAME_RESERVED: "This role name is reserved.",
  ROLE_NAME_TAKEN: "A role with this name already exists.",
  ROLE_NOT_BELOW: "You can only manage roles that are below your highest role.",
  ROLE_NOT_SELF_ASSIGNABLE: "Members can't choose this role themselves.",
  SELF_ASSIGNABLE_ROLE_MODERATES: "A role that members choose themselves can't have moderating permissions.",
  ROLE_NOT_ASSIGNED: "This user doesn't have this role.",
  TOO_MANY_ASSIGNED_ROLES: "This member can't have any more roles.",
  BOT_NOT_FOUND: "This bot doesn't exist, or only its owner can add it.",
  MANAGED_ROLE: "This role belongs to a bot. It's deleted when you remove the bot.",
  TARGET_IS_BOT: "You can't do this with a bot.",
  TOO_MANY_BOTS: "You've reached your bot limit. Delete a bot first.",
  TOO_MANY_BOTS_IN_COMMUNITY: "This community has reached its bot limit.",
  TOO_MANY_ROLES: "This community has reached its role limit.",

  // Custom emoji
  EMOJI_NAME_TAKEN: "An emoji with this name already exists.",
  EMOJI_NOT_FOUND: "This emoji was deleted, or belongs to another community.",
  TOO_MANY_EMOJI: "This community has reached its limit of 2,000 emoji.",

  // Soundboard
  SOUND_NAME_TAKEN: "A sound with this name already exists.",
  SOUND_NOT_FOUND: "This sound was deleted.",
  SOUND_TOO_LONG: "A sound can be up to 30 seconds long.",
  TOO_MANY_SOUNDS: "This community has reached its limit of 500 sounds.",
  TOO_MANY_WEBHOOKS: "This channel has reached its limit of 100 webhooks.",
  WEBHOOK_NOT_FOUND: "This webhook was deleted.",

  // Mention groups
  ALIAS_GROUP_FULL: "This mention group is full.",
  ALIAS_GROUP_NAME_TAKEN: "A group with this name already exists.",
  TOO_MANY_ALIAS_GROUPS: "This community has reached its mention group limit.",

  // Messages
  ALREADY_PINNED: "This message is already pinned.",
  ATTACHMENT_NOT_FOUND: "An attached file no longer exists.",
  FORWARD_NOT_EDITABLE: "A forwarded message can't be edited.",
  MESSAGE_DELETED: "This message was deleted.",
  NOT_FORUM: "This channel isn't a forum.",
  TAG_MODERATED: "Only moderators can add or remove this tag.",
  TAG_NOT_FOUND: "This tag no longer exists.",
  TAG_REQUIRED: "Choose at least one tag.",
  THREAD_LOCKED: "This thread is locked.",
  NESTED_THREAD: "You can't start a thread inside a thread.",
  NOT_FORWARDABLE: "This message can't be forwarded.",
  NOT_PINNED: "This message isn't pinned.",
  POLL_ENDED: "This poll has ended.",
  POLL_NOT_EDITABLE: "A poll can't be edited.",
  QUOTE_NOT_FOUND: "The message you're replying to was deleted.",
  SEARCH_TOO_SLOW: "The search took too long. Add words or filters.",
  TOO_MANY_ATTACHMENTS: "This message can't have any more files.",
  TOO_MANY_INVITES: "You have too many invites to this community. Delete some first.",
  TOO_MANY_REACTIONS: "This message can't have any more different reactions.",

  // Direct messages and friends
  ALREADY_FRIENDS: "You're already friends.",
  DM_GROUP_FULL: "A group DM can't have that many members.",
  DM_NOT_ACCEPTED: "This user doesn't accept DMs from you. Try sending a friend request.",
  DM_OWN_PRIVACY: "Your privacy settings don't allow DMs with this user. Change them, or add the user as a friend.",
  FRIEND_REQUEST_NOT_ALLOWED: "You can't send this user a friend request.",
  FRIEND_REQUEST_NOT_FOUND: "This friend request is no longer pending.",
  FRIEND_REQUEST_SENT: "You've already sent a friend request.",
  GROUP_DM_REQUIRED: "This only works in group DMs.",
  NOT_FRIENDS: "You aren't friends with this user.",
  NOT_POSSIBLE_IN_DM: "This doesn't work in direct messages.",
  TOO_MANY_DMS: "You've reached the limit of direct messages. Leave a group DM first.",

  // Notifications
  PUSH_NOT_CONFIGURED: "Push notifications aren't set up on this server.",

  // Files
  FILE_IN_USE: "A community, group DM, emoji or sound still uses this file.",
  FILE_TOO_LARGE: ({ maxBytes }) => `This file is too large.${maxBytes ? ` The limit is ${bytes(maxBytes)}.` : ""}`,
  FILE_TYPE_NOT_ALLOWED: ({ mimeType }) =>
    mimeType ? `This server doesn't allow ${mimeType} files.` : "This file type isn't allowed here.",
  IMAGE_DAMAGED: "This image is damaged or has an unusual format. Attach it in a ZIP file instead.",
  IMAGE_TOO_LARGE: "This image has too many pixels. Resize it and try again.",
  STORAGE_QUOTA_EXCEEDED: "This file would exceed your storage quota.",

  // Calls, replays and clips
  CALLS_NOT_CONFIGURED: "Calls aren't set up on this server.",
  CLIP_NOT_CONFIRMED: "The clip was saved, but may not have been posted. Check the conversation.",
  CODEC_UNSUPPORTED: "The server can't record this video format. Use a browser that sends H.264.",
  NOT_IN_CALL: "You're not in this call.",
  NOT_VOICE_CHANNEL: "This isn't a voice channel.",
  PARTICIPANT_NOT_FOUND: "This user is no longer in the call.",
  NOT_IN_AUDIENCE: "This only works for members of the audience.",
  CHANNEL_FULL: "This voice channel is full. Try again when someone leaves.",
  MEMBER_CANNOT_JOIN: "This member doesn't have permission to join that channel.",
  REPLAY_BUSY: "Another part of your replay is being processed. Try again in a moment.",
  REPLAY_EMPTY: "Nothing has been recorded yet. Try again in a moment.",
  REPLAY_NOT_FOUND: "No replay is running. Share your screen and start one.",
  REPLAY_RANGE_INVALID: "This part of the replay isn't available. Choose another.",
  REPLAY_START_FAILED: "Couldn't start the replay.",
  REPLAY_STOP_FAILED: "Couldn't stop the replay.",
  TOO_MANY_REPLAYS: "The server is recording too many replays. Try again later.",

  // Imports
  CLAIM_LINK_INVALID: "This link is no longer valid. Ask for a new one.",
  IMPORT_COMPLETE: "This import is already complete.",
  IMPORT_RUNNING: "An import is running. Wait until it's done.",
  IMPORT_SOURCE_INVALID: "This isn't a Semaphore Chat database.",
  IMPORT_SOURCE_UNREACHABLE: ({ address }) => `Can't reach Postgres at ${address}. Check the host and port.`,
  IMPORT_SOURCE_UNREADABLE: ({ diagnosis }) => `Couldn't read the database. Postgres reports: ${diagnosis}`,
  IMPORT_UPLOAD_INCOMPLETE: "The upload isn't complete yet.",
  IMPORT_URL_INVALID:
    "Enter a URL like postgres://user:password@localhost:5432/semaphore. Encode special characters in the password, such as %40 for @.",
  IMPORT_URL_REQUIRED: "The server no longer has the old database's URL. Enter it again.",
  MERGE_RUNNING: "Imported messages are being assigned to this account. Try again in a few minutes.",
  NOT_PLACEHOLDER: "This user's messages have already been claimed.",
  TARGET_IS_PLACEHOLDER: "This user doesn't have an account here yet.",
  TOO_MANY_IMPORTS: "There are too many unfinished imports. Complete or delete one first.",
};
