import { number } from "../format";

export const retention = {
  fields: {
    messageRetentionDays: "Message retention",
    fileRetentionDays: "File retention",
    logRetentionDays: "Audit log retention",
  },
  newPeriod: (setting: string, duration: string) => `${setting}: ${duration}`,

  shortenTitle: "Shorten retention period?",
  shorten: "Shorten period",
  counting: "Counting…",
  notCounted: "Couldn't count how much will be deleted.",
  noneFound: "Found nothing that old yet.",
  deletesAbout: {
    messages: (count: number) =>
      count === 1
        ? `About ${number(count)} message will be deleted.`
        : `About ${number(count)} messages will be deleted.`,
    files: (count: number) =>
      count === 1 ? `About ${number(count)} file will be deleted.` : `About ${number(count)} files will be deleted.`,
    logEntries: (count: number) =>
      count === 1
        ? `About ${number(count)} log entry will be deleted.`
        : `About ${number(count)} log entries will be deleted.`,
  },
  deletesAtLeast: {
    messages: (count: number) =>
      count === 1
        ? `At least ${number(count)} message will be deleted.`
        : `At least ${number(count)} messages will be deleted.`,
    files: (count: number) =>
      count === 1
        ? `At least ${number(count)} file will be deleted.`
        : `At least ${number(count)} files will be deleted.`,
    logEntries: (count: number) =>
      count === 1
        ? `At least ${number(count)} log entry will be deleted.`
        : `At least ${number(count)} log entries will be deleted.`,
  },
  onlyReadable: "Conversations you can't read aren't counted, so more may be deleted.",
  publicPages: "Deleted content will also disappear from public pages.",
  delay:
    "The change takes effect in 48 hours. Owners will be notified and can cancel it until then. After that, it can't be undone.",

  pending: "A shorter retention period will soon delete older content.",
  review: "Review",
  title: "Automatic deletion",
  wholeServer: "Entire server",
  change: (setting: string, duration: string, oldDuration: string, time: string) =>
    `${setting}: ${duration} instead of ${oldDuration}, starting ${time}.`,
  changeFromUnlimited: (setting: string, duration: string, time: string) =>
    `${setting}: ${duration} instead of unlimited, starting ${time}.`,
  changedBy: (name: string) => `Changed by ${name}.`,
  cancel: "Cancel change",
  cancelAll: "Cancel all changes",
  canceled: "Change canceled",

  paused: (time: string) => `Automatic deletion is paused until ${time}.`,
  pauseReasons: {
    RESTORE:
      "The server was restored from a backup. To keep older content, choose longer retention periods and restore recently deleted channels and communities before then.",
    CLOCK_JUMP:
      "The server's clock jumped ahead, or the server was off for more than a day. Check that its date is correct.",
    CLOCK_SKEW:
      "The server's clock was more than a day ahead of its database's. The pause ends 48 hours after they agree again.",
  },

  importExpires: {
    messages: (count: number) =>
      count === 1
        ? `Retention will delete ${number(count)} message from this import.`
        : `Retention will delete ${number(count)} messages from this import.`,
    losingFiles: (count: number) =>
      count === 1
        ? `Retention will delete any files of ${number(count)} message from this import.`
        : `Retention will delete any files of ${number(count)} messages from this import.`,
  },
  importExpiresNote:
    "This usually happens within an hour of importing. To prevent it, choose longer retention periods now.",
};
