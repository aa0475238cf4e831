/** Channels and categories. */
export const channel = {
  newChannel: "Create channel",
  newChannelIn: (category: string) => `Create channel in ${category}`,
  archived: "Archived",
  showTopic: "Show full topic",
  channelMenu: (name: string) => `Actions for ${name}`,
  channelPeople: "Channel members",
  moveUp: "Move up",
  moveDown: "Move down",

  // Channels.
  kind: "Channel type",
  textChannel: "Text",
  textChannelHint: "Messages and files",
  voiceChannel: "Voice",
  voiceKind: "Voice",
  voiceChannelHint: "Voice, video and screen sharing",
  channelName: "Channel name",
  channelTitle: (name: string) => `Channel ${name}`,
  create: "Create channel",
  private: "Private",
  slowMode: "Slow mode",
  userLimit: "User limit",
  userLimitHint: "Moderators can join a full channel.",
  noUserLimit: "No limit",
  slowModeHint: "How long members must wait between messages.",
  slow: (duration: string) => `Slow mode: ${duration}`,
  letIn: "Add members",
  showOut: (name: string) => `Remove ${name}`,
  settingsOf: (name: string) => `Settings for ${name}`,

  orderLead: "Drag channels and categories to reorder them for everyone, or use the arrow keys on a handle.",
  moved: (name: string, position: number, total: number) => `Moved ${name} to position ${position} of ${total}`,
  movedInCategory: (name: string, position: number, total: number, category: string) =>
    `Moved ${name} to position ${position} of ${total} in ${category}`,

  category: "Category",
  noCategory: "No category",
  newCategory: "Create category",
  newCategoryHint: "Members see a category once it has a channel they can see.",
  categoryName: "Category name",
  categorySettings: "Category settings",
  deleteCategory: "Delete category",
  deleteCategoryTitle: (name: string) => `Delete ${name}?`,
  deleteCategoryNote:
    "Its channels will stay, with their messages and permissions. A name that is taken gets a number.",

  syncTitle: "Sync permissions?",
  syncNote: (channel: string, category: string) =>
    `Syncing replaces the permission overrides of “${channel}” with those of “${category}”, and keeps them the same. This can change who sees the channel.`,
  syncPermissions: "Sync permissions",
  keepPermissions: "Keep current permissions",

  topic: "Channel topic",
  topicHint: "Shown at the top of the channel. Supports formatting and links.",

  archive: "Archive channel",
  archiveTitle: (name: string) => `Archive ${name}?`,
  archiveNote:
    "Members can still read and search it, but no one can post, react or join calls. You can restore it at any time.",
  restore: "Restore channel",
  restoreNamed: (name: string) => `Restore ${name}`,
  channelSettings: "Channel settings",
  deleteChannel: "Delete channel",
  deleteChannelTitle: (name: string) => `Delete ${name}?`,
  deleteChannelNote: "All its messages and files will be deleted for everyone.",
  slowThreads: "Slow mode also covers threads",
  duplicate: "Duplicate channel",
  copyName: (name: string) => `${name}-copy`,
  privateHint: "Members above you keep their access. Add others after saving.",
};
