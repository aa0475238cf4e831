import { number } from "../format";

export const imports = {
  title: "Imports",
  lead: "Copies communities, people and messages from another chat server. Nobody is notified.",
  from: "Where from",
  about: {
    slack:
      "An owner of the workspace finds the export in its settings, under Import/Export Data. Choose the zip file that Slack makes there.",
    mattermost:
      "This command makes the export on the old server, and mmctl export download fetches it. Choose the zip file.",
    discord:
      "This command of DiscordChatExporter writes your Discord server into the folder export. Pack that folder into a zip file, and choose the file.",
    semaphore:
      "This server reads the database of the old one and copies everything. Addresses and passwords stay, so people log in as before. The old server may keep running.",
  },
  command: "Command",
  communityName: "Name of the new community",
  communityNameHint: "Without one, it gets the name of the workspace.",
  serverName: "Name of the old server",
  serverNameHint: "Only if you import several Mattermost servers, to keep their people apart.",
  isPublic: "Every member can read the channels",
  isPublicHint:
    "The export does not say who could read them. Otherwise only those who wrote or reacted in a channel can, and owners.",

  semaphoreEffects: [
    "You stay the owner of this server, and its settings stay as they are. Owners of the old server become ordinary people here.",
    "Names that are taken here get a number, such as anna_2. That includes your own old account if it has the name of your new one.",
    "If you import again, only what is new on the old server is added.",
  ],
  databaseUrl: "URL of the old database",
  databaseUrlHint:
    "The old server has it in its setting DATABASE_URL. This server must be able to reach the address. It deletes the URL with the password when the import ends.",
  refreshSecret: "Refresh secret of the old server (optional)",
  refreshSecretHint:
    "The old server has it in its setting JWT_REFRESH_SECRET. With it, people stay logged in when this server takes over the old address.",
  oldFiles: "To copy pictures and attachments, too, pack the old server's folder of uploaded files into a zip file.",
  withoutFiles: "Continue without files",

  choose: "Choose the file",
  orDrop: "or drop it here",
  interruptions:
    "The upload continues while you are on other pages. If you close this tab, choose the same file again within 7 days: the upload then continues where it stopped.",
  oneFile: "Choose only one file.",
  noExport: "This is no zip file, so it can't be the export.",
  tooLarge: (limit: string) => `An export can have up to ${limit}.`,
  tooMany: (n: number) => `${n} imports are not complete yet. Complete or delete one of them first.`,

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
    FAILED: "Failed",
  },
  uploaded: (sent: string, size: string) => `${sent} of ${size}`,
  left: (time: string) => `about ${time} left`,
  paused: (share: string) => `${share} is uploaded. Choose the same file again to continue.`,
  chooseAgain: "Choose the file again",
  otherFile: (size: string, changed: string) =>
    `This is another file. Choose the one with ${size}, changed on ${changed}.`,
  waits: "The upload continues by itself.",
  unreadable: "The browser can't read the file any more, because it was changed or moved.",
  refusedPart: (size: string) =>
    `A proxy in front of this server refuses requests of ${size}. Allow them there, and choose the file again.`,

  phases: {
    COPYING: "The server puts the parts of the file together",
    CHECKING: "The server counts what the export has",
    IMPORTING: "The server copies the messages",
  },
  queued: "The server begins soon, after other imports.",
  misplaced: (n: number) =>
    n === 1
      ? "1 message is older than messages that are already here. It will keep its original time, but appear below the newer messages in:"
      : `${number(n)} messages are older than messages that are already here. They will keep their original times, but appear below the newer messages in:`,
  damaged: "The ZIP file is damaged, so only a part can be imported. Import the intact file later to add the rest.",
  willBeLeftOut: "Will be left out",
  willBeRepaired: "Will be repaired",
  willBeMisplaced: "Will be out of order",
  backUp: "If this server is in use already, back it up first.",
  start: "Import",
  mustWait: "Another import is running. Start this one afterwards.",

  result: "Result",
  kind: "What",
  imported: "Imported",
  known: "Already here",
  leftOut: "Left out",
  repaired: "Repaired",
  whyLeftOut: "Why something was left out",
  whyRepaired: "What was repaired",
  whyMisplaced: "What is out of order",
  empty: "The export is empty.",
  claimBefore: "Imported people have no accounts yet. Open somebody under",
  claimAfter: "and make a link there: whoever gets it takes over the messages of that person.",
  oldPasswords: "People log in with their old passwords. Whose name has changed is listed under what was repaired.",

  delete: (file: string) => `Delete the import of ${file}`,
  deleteTitle: "Delete this import?",
  deleteNote: "The uploaded file is deleted. What was imported already stays.",

  /** The names of the kinds of records that differ from those of the server. */
  kinds: { users: "People", "roles of users": "Roles of people" } as Record<string, string>,
};
