import { number } from "../format";

export const instance = {
  imports: "Imports",
  title: "This server",
  overview: "Overview",
  users: "Users",
  communities: "Communities",
  sso: "Single sign-on",
  invites: "Invites",
  storage: "Storage",
  settings: "Settings",

  name: "Name",
  show: "Show",
  since: "Created",
  now: "Now",
  never: "Never",
  lastHere: "Last seen",

  findUsers: "Search users",
  everybody: "Everyone",
  owners: "Owners",
  banned: "Banned",
  nobody: "No users found.",
  isOwner: "Owner",
  isBanned: "Banned",
  isDeleting: "Being deleted",
  logsInAs: "Username",
  calls: "Calls",
  email: "Email",
  makeOwner: {
    title: (name: string) => `Make ${name} an owner?`,
    note: "Owners can read every channel, change every setting, and remove other owners, including you.",
    button: "Make owner",
  },
  removeOwner: {
    title: (name: string) => `Remove ${name} as an owner?`,
    note: "The account will keep only the permissions of its roles. Only an owner can undo this.",
    button: "Remove owner",
  },
  ownerNote: "Has every permission on this server.",
  roles: {
    INSTANCE_ADMIN: { name: "Server admin", hint: "Accounts, invites, settings and storage." },
    COMMUNITY_CREATOR: { name: "Community creator", hint: "Can create communities." },
    USER_MANAGER: { name: "User manager", hint: "Can view all accounts, reset passwords and ban users." },
    INVITE_MANAGER: { name: "Invite manager", hint: "Can invite people to this server and their own communities." },
  },
  banNote: "Logs them out and blocks them from logging in.",
  forgotten: "Reset password",
  resetNote: "Send them a link to choose a new password.",
  makeLink: "Create link",
  resetLink: "Password reset link",
  resetUntil: (until: string) => `Works once and expires ${until}. You won't see this link again.`,
  delete: "Delete account",
  deleteNote: "Their messages stay, with no name attached.",
  deleteUser: (name: string) => `Delete ${name}?`,
  deleteUserNote: "Their profile, avatar, banner and sessions will be permanently deleted. This can't be undone.",

  findCommunities: "Search communities",
  noCommunities: "No communities found.",
  members: "Members",
  channels: "Channels",
  deleteCommunity: (name: string) => `Delete ${name}`,
  deleteCommunityNote: (members: number) =>
    `All its channels, messages and files will be deleted for ${members === 1 ? "its 1 member" : `all ${members} members`}.`,

  invite: "Invite people",
  invitesNote: "Invite links let new people create an account.",
  noInvites: "No invites yet.",
  inviteBy: (name: string) => `by ${name}`,
  used: (uses: number, most: number | null) =>
    uses === 0
      ? "not used yet"
      : most !== null
        ? `used ${uses} of ${most} times`
        : uses === 1
          ? "used once"
          : `used ${uses} times`,
  until: (date: string) => `expires ${date}`,
  over: "no longer valid",
  copyInvite: (code: string) => `Copy invite link ${code}`,
  deleteInvite: (code: string) => `Delete invite ${code}`,

  description: "Server description",
  mode: "Who can create an account",
  modes: { OPEN: "Anyone", INVITE_ONLY: "Anyone with an invite", CLOSED: "No one" },
  modeHints: {
    OPEN: "Anyone with this server's address can join.",
    INVITE_ONLY: "Choose who can invite under Users.",
    CLOSED: "Invites won't work. Existing users can still log in.",
  },
  memberInvites: "Members can invite people without an account",
  memberInvitesHint: "Applies to everyone who can create invites to a community. Each can bring in 20 people a day.",
  quota: "Storage quota for new users",
  quotaHint: "Adjust individual quotas under Storage.",
  largest: "Maximum file size",
  forEver: "Forever",
  keepMessages: "Message retention",
  keepMessagesHint:
    "Deletes older messages and their files in communities and DMs, except those pinned in channels. The shortest period (server, community or channel) applies.",
  keepFiles: "File retention",
  withMessages: "Same as messages",
  keepFilesHint: "Deletes older files but keeps their messages. A community or channel can set a shorter period.",
  keepLogs: "Audit log and login history retention",
  keepLogsHint: "A community can set a shorter period for its audit log.",

  messages: "Messages",
  running: "Machine uptime",
  uptime: (seconds: number) => {
    const hours = Math.floor(seconds / 3600);
    if (hours >= 48) return `${Math.floor(hours / 24)} days`;
    return hours >= 1 ? `${hours} h` : `${Math.floor(seconds / 60)} min`;
  },
  bannedCount: (n: number) => (n === 0 ? "none banned" : `${n} banned`),
  channelCount: (n: number) => (n === 1 ? "in 1 channel" : `in ${n} channels`),
  memberCount: (n: number) => (n === 1 ? "1 member" : `${n} members`),
  fileCount: (n: number) => (n === 1 ? "1 file" : `${n} files`),
  free: (size: string) => `${size} free`,
  machine: "This machine",
  processor: "CPU",
  memory: "Memory",
  disk: "Disk",
  viewDetails: "View details",
  lowDisk: "The server is running out of disk space.",
  fullDisk: "The server's disk is full, so uploads are refused.",
  lowDiskHint: (free: string, disk: string, reserve: string) =>
    `${free} free in ${disk}. Uploads stop at ${reserve}, so that chat keeps working. Delete files or add space.`,
  foreignStorage: "The file storage belongs to another database.",
  foreignStorageHint:
    "This server deletes no files there. That's right for a test copy. If it replaces the other server, run:",
  pendingStorage: "The database has a new address.",
  pendingStorageHint: "This server deletes no files until the old address hasn't used the storage for 30 minutes.",
  keptOrphans: (n: number) => `The database doesn't know ${n === 1 ? "1 stored file" : `${n} stored files`}.`,
  keptOrphansHint: "The server keeps such files, because a newer or another database may need them. If none does, run:",
  filesTitle: "Files",
  files: {
    USER_AVATAR: "Avatars",
    USER_BANNER: "Profile banners",
    COMMUNITY_AVATAR: "Community icons",
    GROUP_AVATAR: "Group icons",
    COMMUNITY_BANNER: "Community banners",
    MESSAGE_ATTACHMENT: "Attachments",
    CUSTOM_EMOJI: "Emoji",
    SOUNDBOARD_SOUND: "Soundboard",
    REPLAY_CLIP: "Clips",
    MESSAGE_AVATAR: "Webhook and imported avatars",
    LINK_PREVIEW: "Link previews",
  },
  otherFiles: "Other",
  storageNote: (files: number, used: string, free: string) =>
    files
      ? `${number(files)} ${files === 1 ? "file" : "files"} using ${used}. ${free} free.`
      : `No files yet. ${free} free.`,
  fullest: "Sorted by share of quota used.",
  usedOf: (used: string, quota: string) => `${used} of ${quota}`,
  changeQuota: (name: string) => `Storage quota for ${name}`,
  room: "Storage quota",
  roomHint: "Going over the quota blocks new uploads. No files are deleted.",
  icon: "App icon",
  iconHint: "For home screens and browser tabs. Anyone can see it.",
};
