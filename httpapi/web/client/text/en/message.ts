/** Texts for writing messages, and for the content of messages. */
export const message = {
  suggestions: "Suggestions",
  people: (n: number) => (n === 1 ? "1 person" : `${n} people`),
  here: "Everybody who is online",
  channel: "Everybody in this channel",

  attach: "Attach files",
  format: "Formatting",
  bold: "Bold",
  italic: "Italic",
  strike: "Crossed out",
  code: "Code",
  spoiler: "Hidden until clicked",
  emoji: "Emoji",
  files: "Files to send",
  removeFile: (name: string) => `Remove ${name}`,
  tooMany: (most: number) => `A message can have ${most} files. Send the others with the next one.`,
  tooLong: (count: string, most: string) => `This message has ${count} characters. Shorten it to ${most} or fewer.`,
  tooManyMentions: "This message has too many mentions. Split it into several messages.",
  fixFiles: "Remove the red files first, they can't be sent.",
  nextInLine: "Next in line",
  waitsForConnection: "Interrupted, goes on by itself",
  lostFile: "The browser did not keep this file. Choose it again.",
  ready: (size: string) => `${size}, ready`,
  sending: (sent: string, size: string, seconds: number | undefined) =>
    `${sent} of ${size}${seconds === undefined ? "" : `, ${left(seconds)} left`}`,
  tooLarge: (size: string, limit: string) => `${size}. Files like this can have up to ${limit} here.`,
  quotaFull: (size: string, left: string) => `${size}. You have ${left} of storage left.`,
  refusedType: (type: string) => `This server takes no files of type ${type}.`,
  brokenUpload: "The upload broke off several times.",
  pastedPicture: "Pasted picture",
  dropTitle: (where: string) => `Drop them in ${where}`,
  dropText: (n: number) => `${n === 1 ? "1 file" : `${n} files`}. You can still write something first.`,
  dropSend: ["Hold", "to send at once"],

  sendingFiles: (n: number) => (n === 1 ? "Sending 1 file" : `Sending ${n} files`),
  sendingPictures: (n: number) => (n === 1 ? "Sending 1 picture" : `Sending ${n} pictures`),
  slowMode: (seconds: number) => `Slow mode: this goes out in ${seconds} s.`,
  stop: "Stop",
  edit: "Edit",
  discard: "Discard",
  sendAnyway: "Send without it",

  bot: "Bot",

  download: (name: string) => `Download ${name}`,
  play: (name: string) => `Play ${name}`,
  pause: "Pause",
  position: "Position",
  speed: (speed: number) => `Speed ${speed}×`,
  cantPlay: "Your browser can't play this.",
  pictureOf: (n: number, all: number) => `${n} of ${all}`,
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  before: "Picture before",
  after: "Next picture",

  findEmoji: "Find an emoji",
  foundEmoji: "Found",
  noEmoji: "There is no emoji for this word.",
  recentEmoji: "Used lately",
  skinTone: "Skin tone",
  /** In the order of their numbers in Unicode. */
  emojiGroups: ["Faces", "People", "", "Nature", "Food", "Travel", "Activities", "Things", "Symbols", "Flags"],

  showAll: "Show all",
  showLess: "Show less",

  memo: "Voice memo",
  recording: "Recording",
  finishMemo: "Finish the recording",
  discardMemo: "Discard the recording",
  memoNeedsHttps: "Recording needs HTTPS. Open this server at an https:// address, or ask its admin to set one up.",
  noMicrophone: "The browser gives no access to a microphone.",
};

const left = (seconds: number) => {
  if (seconds < 90) return seconds === 1 ? "1 second" : `${seconds} seconds`;
  return `${Math.round(seconds / 60)} minutes`;
};
