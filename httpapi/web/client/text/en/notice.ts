/** The texts about notifications that the first page needs. The others are in notifying.ts. */
export const notice = {
  inbox: "Inbox",
  unread: (n: number) => (n === 1 ? "1 new notification" : `${n} new notifications`),
  level: "Notifications",
  levelOf: (level: string) => levels[level] ?? level,
  levelDefault: (level: string) => `Default (${(levels[level] ?? level).toLowerCase()})`,
};

const levels: Record<string, string> = { all: "All messages", mentions: "Only mentions", none: "Nothing" };
