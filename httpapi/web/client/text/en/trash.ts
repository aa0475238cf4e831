export const trash = {
  title: "Recently deleted",
  communities: "Recently deleted communities",
  channelsLead: "A restored channel gets its messages, files and permissions back. It isn't published on the web.",
  noChannels: "No recently deleted channels.",
  deleted: (time: string) => `Deleted ${time}`,
  keptUntil: (time: string) => `Kept until ${time}`,
  overdue: "Will be permanently deleted soon",
  restore: "Restore",
  restoreItem: (name: string) => `Restore ${name}`,
  restored: (name: string) => `${name} was restored.`,
  madePrivate: (name: string) =>
    `${name} was restored as a private channel, because role changes would have opened it to more people. You can change that in its settings.`,
  purge: "Delete now",
  purgeItem: (name: string) => `Delete now: ${name}`,
  purgeTitle: (name: string) => `Permanently delete ${name}?`,
  purgeNote: "All its messages and files will be deleted. This can't be undone.",
  permanent: "This can't be undone.",
  undo: {
    channel: (duration: string) =>
      `For ${duration}, admins can restore it under Community settings → Recently deleted.`,
    owner: (duration: string) => `For ${duration}, its owner can restore it under Add community.`,
    server: (duration: string) => `For ${duration}, a server owner can restore it under This server → Communities.`,
  },
  period: "Keep deleted channels and communities",
  periodHint: "They can be restored during this time. A change applies only to later deletions.",
  changePeriod: "Change period",
  dontKeep: "Don't keep them",
};
