import { number } from "../format";
import { moving } from "./moving";

export const imports = {
  moving,
  lead: "Copy communities, users and messages from another chat server. No one is notified.",
  from: "Source",
  about: {
    slack: "A workspace owner can export from Slack's settings, under Import/Export Data. Upload that ZIP file.",
    mattermost: "Run this on the old server, download the result with mmctl export download, and upload the ZIP file.",
    discord:
      "Run this DiscordChatExporter command with a bot's token, never a user's. Then zip the export folder and upload it.",
    semaphore:
      "Copies everything from the old server's database. Addresses and passwords carry over, so users log in as before. The old server can stay online.",
  },
  command: "Command",
  communityName: "New community name",
  communityNameHint: "Defaults to the workspace name.",
  serverName: "Old server name",
  serverNameHint: "Only needed if you import several Mattermost servers, to keep their users separate.",
  isPublic: "Make channels visible to all members",
  isPublicHint:
    "Exports don't include permissions. If this is off, only owners and those who posted or reacted in a channel can read it.",

  semaphoreEffects: [
    "You remain the owner, and your settings don't change. The old server's owners become regular users.",
    "Usernames already taken get a number, like anna_2. This can include your own old account.",
    "Importing again only adds what's new.",
  ],
  databaseUrl: "Old database URL",
  databaseUrlHint:
    "The old server's DATABASE_URL. It must be reachable from this server, and is deleted when the import ends.",
  refreshSecret: "Refresh secret (optional)",
  refreshSecretHint:
    "The old server's JWT_REFRESH_SECRET. Keeps users logged in when this server takes over the old address.",
  oldFiles: "To include images and attachments, zip the old server's uploads folder.",
  withoutFiles: "Continue without files",

  choose: "Choose file",
  orDrop: "or drop it here",
  interruptions:
    "The upload continues while you're on other pages. If you close this tab, choose the same file again within 7 days to resume it.",
  oneFile: "Choose only one file.",
  noExport: "The export must be a ZIP file.",
  tooLarge: (limit: string) => `Exports can be up to ${limit}.`,
  tooMany: (n: number) => `${n} imports are unfinished. Finish or delete one first.`,

  all: "Your imports",
  states: {
    sending: "Uploading",
    waiting: "Waiting",
    failed: "Upload failed",
    UPLOADING: "Upload paused",
    CHECKING: "Checking",
    READY: "Ready",
    IMPORTING: "Importing",
    DONE: "Complete",
    incomplete: "Incomplete",
    FAILED: "Failed",
  },
  uploaded: (sent: string, size: string) => `${sent} of ${size}`,
  left: (time: string) => `about ${time} left`,
  paused: (share: string) => `${share} uploaded. Choose the same file again to resume.`,
  chooseAgain: "Choose file again",
  otherFile: (size: string, changed: string) =>
    `That's a different file. Choose the original (${size}, modified ${changed}).`,
  waits: "The upload will resume automatically.",
  unreadable: "Your browser can't read the file anymore because it was changed or moved.",
  refusedPart: (size: string) =>
    `A proxy in front of this server is rejecting ${size} requests. Raise its limit, then choose the file again.`,

  phases: {
    COPYING: "Assembling the file",
    CHECKING: "Checking what there is to import",
    STRUCTURE: "Importing roles, channels and members",
    FETCHING: "Fetching messages from Discord",
    IMPORTING: "Importing messages and files",
    REACTIONS: "Fetching reactions",
    FILES: "Retrying missing files",
  },
  queued: "Waiting for other imports to finish.",
  someMisplaced: "Imported messages will keep their original times, but appear below newer messages in:",
  misplaced: (n: number) =>
    n === 1
      ? "1 message is older than messages that are already here. It will keep its original time, but appear below the newer messages in:"
      : `${number(n)} messages are older than messages that are already here. They will keep their original times, but appear below the newer messages in:`,
  damaged: "The ZIP file is damaged, so only part of it can be imported. Import the intact file later to add the rest.",
  willBeLeftOut: "Will be skipped",
  willBeRepaired: "Will be repaired",
  willBeMisplaced: "Will be out of order",
  backUp: "If this server is already in use, back it up first.",
  start: "Import",
  mustWait: "Another import is running. Start this one when it's done.",

  result: "Result",
  kind: "Type",
  imported: "Imported",
  known: "Already present",
  leftOut: "Skipped",
  repaired: "Repaired",
  whyLeftOut: "Why items were skipped",
  whyRepaired: "What was repaired",
  whyMisplaced: "What's out of order",
  empty: "The export is empty.",
  claimBefore: "Imported users don't have accounts yet. Open a user under",
  claimAfter: "and send them a claim link for their messages.",
  oldPasswords: "Users log in with their old passwords. Changed usernames are listed under “What was repaired”.",

  delete: (file: string) => `Delete import of ${file}`,
  deleteTitle: "Delete import?",
  deleteNote: "The uploaded file will be deleted. Anything already imported will stay.",

  /** The names of the kinds of records that differ from those of the server. */
  kinds: {
    "roles of users": "Role assignments",
    "members of communities": "Community members",
    "members of private channels": "Private channel members",
    "groups of users": "Mention groups",
    "members of groups of users": "Mention group members",
    "direct conversations": "Direct messages",
    "members of direct conversations": "DM members",
    "lines of the export": "Export lines",
    "settings of the instance": "Server settings",
    "settings of appearance": "Appearance settings",
    "settings of notifications": "Notification settings",
    "settings of channels": "Channel settings",
    "entries of moderation logs": "Moderation log entries",
    "uses of invites": "Invite uses",
    "communities of invites": "Invite communities",
    "subscribers of threads": "Thread followers",
    logins: "Sessions",
    "permissions of roles": "Role permissions",
    "permissions of channels": "Channel permissions",
  } as Record<string, string>,
};
