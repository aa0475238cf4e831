export const emoji = {
  lead: "All members can use these emoji in this community's messages and reactions.",
  choose: "Upload emoji",
  orDrop: "or drop images here",
  hint: "Each emoji is named after its file. Still images are resized automatically. Animated GIF, PNG and WebP files can be up to 256 KB.",

  uploading: (current: number, all: number) => `Uploading ${current} of ${all}…`,
  uploaded: (added: number, skipped: number) =>
    `${added} emoji added${skipped ? `, ${skipped} ${skipped === 1 ? "file" : "files"} skipped` : ""}.`,
  problems: {
    noPicture: "Couldn't read this file as an image. Use PNG, JPEG, GIF or WebP.",
    tooLarge: "This file is larger than 50 MB.",
    animationTooLarge: "This animation is too large. Reduce it to 256 KB and 1,024 pixels per side.",
  },
  duplicate: (name: string) => `An emoji named :${name}: already exists.`,
  full: "This community has reached its emoji limit. Delete some first.",
  keepBoth: "Keep both",
  retry: "Try again",

  count: (count: string, limit: string) => `${count} of ${limit} emoji`,
  none: "No custom emoji yet. Upload some images to get started.",
  search: "Search emoji",
  noneFound: "No emoji found.",
  addedBy: (name: string) => `Added by ${name}`,

  rename: (emoji: string) => `Rename ${emoji}`,
  renameButton: "Rename emoji",
  name: "Emoji name",
  nameHint: "Use 2 to 32 letters (a to z), digits or underscores.",
  delete: (emoji: string) => `Delete ${emoji}`,
  deleteTitle: (emoji: string) => `Delete ${emoji}?`,
  deleteNote: "Messages will show its name instead, and reactions an empty circle. This can't be undone.",
  deleteButton: "Delete emoji",
  findEmoji: "Search emoji",
  foundEmoji: "Results",
  noEmoji: "No emoji found.",
  recentEmoji: "Recently used",
  skinTone: "Skin tone",
  /** In the order of their numbers in Unicode. */
  emojiGroups: ["Smileys", "People", "", "Nature", "Food", "Travel", "Activities", "Objects", "Symbols", "Flags"],
};
