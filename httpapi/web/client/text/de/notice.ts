import type { Texts } from "..";

export const notice: Texts["notice"] = {
  inbox: "Eingang",
  unread: (n) => (n === 1 ? "1 neue Benachrichtigung" : `${n} neue Benachrichtigungen`),
  level: "Benachrichtigungen",
  levelOf: (level) => levels[level] ?? level,
  levelDefault: (level) => `Wie überall: ${levels[level] ?? level}`,
};

const levels: Record<string, string> = { all: "Jede Nachricht", mentions: "Nur Erwähnungen", none: "Nichts" };
