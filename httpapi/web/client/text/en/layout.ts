export const layout = {
  lead: "Drag channels and categories to reorder them for everyone, or use the arrow keys on a handle.",
  place: (name: string, at: number, of: number, category?: string) =>
    `Moved ${name} to position ${at} of ${of}${category ? ` in ${category}` : ""}`,

  category: "Category",
  noCategory: "No category",
  newCategory: "Create category",
  newCategoryHint: "Members see a category once it has a channel they can see.",
  categoryName: "Category name",
  categorySettings: "Category settings",
  deleteCategory: "Delete category",
  deleteCategoryTitle: (name: string) => `Delete ${name}?`,
  deleteCategoryNote: "Its channels will stay, with their messages and permissions.",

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

  template: "Template",
  templates: {
    FRIENDS: { name: "Friends", hint: "Chat, plans and calls" },
    CLUB: { name: "Club", hint: "News, events and a board" },
    PUBLIC: { name: "Public community", hint: "Rules, help and moderators" },
    NONE: { name: "Start from scratch", hint: "One channel" },
  },
  inviteLink: "Invite link",
  joinCommunity: "Join community",
  notAnInvite: "This isn't an invite link. Paste the whole link.",
  unknownInvite: "This invite isn't valid. Ask for a new one.",
  foreignInvite: "This invite is for another server. Open the link in your browser.",
  found: "Create community",
  leaveNote: "Your messages will stay. You'll need an invite to rejoin.",
  channelSettings: "Channel settings",
  deleteChannel: "Delete channel",
  deleteChannelTitle: (name: string) => `Delete ${name}?`,
  deleteChannelNote: "All its messages and files will be deleted for everyone. This can't be undone.",
  rules: "Rules",
};
