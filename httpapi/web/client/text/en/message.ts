const left = (seconds: number) => {
  if (seconds < 90) return seconds === 1 ? "1 second" : `${seconds} seconds`;
  return `${Math.round(seconds / 60)} minutes`;
};

/** Texts for writing messages, and for the content of messages. */
export const message = {
  suggestions: "Suggestions",
  people: (n: number) => (n === 1 ? "1 member" : `${n} members`),
  here: "Everyone who is online",
  channel: "Everyone in this channel",

  attach: "Attach files",
  format: "Formatting",
  bold: "Bold",
  italic: "Italic",
  strike: "Strikethrough",
  code: "Code",
  spoiler: "Spoiler",
  emoji: "Emoji",
  files: "Files to send",
  editFile: (name: string) => `Edit ${name}`,
  altText: "Alt text",
  altTextHint: "Describe it for people who can't see it.",
  markSpoiler: "Mark as spoiler",
  spoilerFile: "Spoiler",
  revealFile: "Reveal spoiler",
  removeFile: (name: string) => `Remove ${name}`,
  tooMany: (most: number) => `You can attach up to ${most} files per message.`,
  tooLong: (count: string, most: string) => `This message has ${count} characters. Shorten it to ${most} or fewer.`,
  tooManyMentions: "This message has too many mentions. Split it into several messages.",
  silent: "sent silently",
  unknownEmoji: (name: string) => `Couldn't find the emoji ${name}. Choose one from the suggestions.`,
  nothingToReactTo: "No message to react to. Jump to the newest message first.",
  fixFiles: "Remove the files marked in red. They can't be sent.",
  spoilerExposed: "Can't hide all of this text. Remove /spoiler and put || around each part.",
  nextInLine: "Queued",
  waitsForConnection: "Waiting for connection…",
  lostFile: "This file is no longer available. Attach it again.",
  ready: (size: string) => `${size}, ready`,
  sending: (sent: string, size: string, seconds: number | undefined) =>
    `${sent} of ${size}${seconds === undefined ? "" : `, ${left(seconds)} left`}`,
  tooLarge: (size: string, limit: string) => `${size}. The limit for this file type is ${limit}.`,
  quotaFull: (size: string, left: string) => `${size}. You have ${left} of storage left.`,
  brokenUpload: "Upload failed after several tries.",
  pastedPicture: "Pasted image",
  dropTitle: (where: string) => `Upload to ${where}`,
  dropText: (n: number) => `${n === 1 ? "1 file" : `${n} files`}. You can add a message before sending.`,
  dropSend: ["Hold", "to send immediately"],

  sendingFiles: (n: number) => (n === 1 ? "Sending 1 file…" : `Sending ${n} files…`),
  sendingPictures: (n: number) => (n === 1 ? "Sending 1 image…" : `Sending ${n} images…`),
  slowMode: (seconds: number) => `Slow mode: sending in ${seconds}s`,
  stop: "Cancel",
  edit: "Edit",
  discard: "Discard",
  sendAnyway: "Send without it",

  bot: "Bot",

  download: (name: string) => `Download ${name}`,
  play: (name: string) => `Play ${name}`,
  pause: "Pause",
  position: "Position",
  speed: (speed: number) => `Speed ${speed}×`,
  soundOnly: "Your browser can only play this file's audio.",
  cantPlay: "Your browser can't play this.",
  pictureOf: (n: number, all: number) => `${n} of ${all}`,
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  before: "Previous image",
  after: "Next image",

  deletedEmoji: "Deleted emoji",

  showAll: "Show all",
  showLess: "Show less",

  memo: "Voice message",
  recording: "Recording…",
  finishMemo: "Finish recording",
  discardMemo: "Discard recording",
  memoNeedsHttps: "Recording needs HTTPS. Open this server at an https:// address, or ask its admin to set one up.",
};
