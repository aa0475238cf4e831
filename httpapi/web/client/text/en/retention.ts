import { number } from "../format";

export const retention = {
  fields: {
    messageRetentionDays: "Message retention",
    fileRetentionDays: "File retention",
    logRetentionDays: "Audit log retention",
  },
  amounts: {
    messages: (n: number) => (n === 1 ? "1 message" : `${number(n)} messages`),
    files: (n: number) => (n === 1 ? "1 file" : `${number(n)} files`),
    losingFiles: (n: number) => `any files of ${n === 1 ? "1 message" : `${number(n)} messages`}`,
    logEntries: (n: number) => (n === 1 ? "1 log entry" : `${number(n)} log entries`),
  },

  shortenTitle: "Shorten retention period?",
  shorten: "Shorten period",
  counting: "Counting…",
  notCounted: "Couldn't count how much will be deleted.",
  noneFound: "Found nothing that old yet.",
  deletesAbout: (amount: string) => `About ${amount} will be deleted.`,
  deletesAtLeast: (amount: string) => `At least ${amount} will be deleted.`,
  onlyReadable: "Conversations you can't read aren't counted, so more may be deleted.",
  publicPages: "Deleted content will also disappear from public pages.",
  delay:
    "The change takes effect in 48 hours. Owners will be notified and can cancel it until then. After that, it can't be undone.",

  pending: "A shorter retention period will soon delete older content.",
  review: "Review",
  title: "Automatic deletion",
  wholeServer: "Entire server",
  unlimited: "unlimited",
  change: (next: string, current: string, when: string) => `${next} instead of ${current}, starting ${when}.`,
  changedBy: (name: string) => `Changed by ${name}.`,
  cancel: "Cancel change",
  cancelAll: "Cancel all changes",
  canceled: "Change canceled",

  paused: (until: string) => `Automatic deletion is paused until ${until}.`,
  pauseReasons: {
    RESTORE:
      "The server was restored from a backup. To keep older content, choose longer retention periods and restore recently deleted channels and communities before then.",
    CLOCK_JUMP:
      "The server's clock jumped ahead, or the server was off for more than a day. Check that its date is correct.",
    CLOCK_SKEW:
      "The server's clock was more than a day ahead of its database's. The pause ends 48 hours after they agree again.",
  },

  importExpires: (amount: string) =>
    `Retention will delete ${amount} from this import, usually within an hour of importing. To prevent this, choose longer retention periods now.`,
};
