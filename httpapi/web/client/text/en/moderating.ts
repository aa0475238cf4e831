const messages = (count: number) => (count === 1 ? "1 message" : `${count} messages`);

export const moderating = {
  selection: "Selected messages",
  select: (name: string, time: string) => `Select message by ${name}, ${time}`,
  selected: (count: number) => `${count} selected`,
  selectionFull: (limit: number) => `You can select up to ${limit} messages.`,
  deleteSelected: "Delete messages",
  deleteTitle: (count: number) => `Delete ${messages(count)}?`,
  deleteNote: "They will be deleted for everyone. Replies in their threads stay. Your name and reason will be logged.",

  removeEmoji: (emoji: string) => `Remove all ${emoji}`,
  removeReactionOf: (name: string, emoji: string) => `Remove ${name}'s ${emoji}`,
  removeAllReactions: "Remove all reactions",
  noReactions: "No reactions",

  search: "Search by name or reason",
  noResults: "No results",
  alreadyTimedOut: (name: string, until: string) => `${name} is already timed out until ${until}.`,
  alreadyBanned: (name: string, until: string) =>
    `${name} is already banned ${until ? `until ${until}` : "permanently"}.`,
  keptReason: (reason: string) => `The ban keeps its reason: ${reason}`,
  shortens: { timeout: "This will shorten the timeout.", ban: "This will shorten the ban." },
  shorten: { timeout: "Shorten timeout", ban: "Shorten ban" },
  mayNotShorten: "To shorten the ban, you need permission to unban members.",

  banByName: "Ban by username",
  banByNameHint: "Also works for users who have left or never joined.",
  username: "Username",
  findUser: "Find user",
  noSuchUser: "Couldn't find a user with this username.",
  deleteHistory: "Delete recent messages",
  keepMessages: "None",
  messagesDeleted: (time: string) => ["Their recent messages are deleted", `Last ${time}, in every channel`],

  mutes: "Muted in calls",
  noMutes: "No one is muted.",
  unmute: "Unmute",
  deafened: "Deafened in calls",
  noDeafened: "No one is deafened.",
  undeafen: "Undeafen member",
};
