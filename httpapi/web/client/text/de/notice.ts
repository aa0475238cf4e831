import type { Texts } from "..";

export const notice: Texts["notice"] = {
  inbox: "Eingang",
  unread: (n) => (n === 1 ? "1 neue Benachrichtigung" : `${n} neue Benachrichtigungen`),
  allRead: "Alles erledigt",
  settings: "Benachrichtigungen einstellen",
  kind: "Was gezeigt wird",
  kinds: { forYou: "Für dich", threads: "Threads", all: "Alles" },
  did: (type) => did[type] ?? "hat geschrieben",
  markRead: "Erledigt",
  dismiss: "Aus der Liste entfernen",
  emptyTitle: "Alles ruhig",
  emptyText: "Erwähnungen, Antworten und Direktnachrichten kommen hier an. Gerade wartet nichts auf dich.",
  quietHours: "Ruhezeit",
  hours: (from, to) => `${from} bis ${to}, jeden Tag`,
  quietNote: "In dieser Zeit warten Benachrichtigungen ohne Ton im Eingang.",
  quietDaily: "Zu bestimmten Stunden kein Ton und kein Push",
  melody: "Melodie",
  from: "Von",
  to: "Bis",
  level: "Benachrichtigungen",
  levelOf: (level) => levels[level] ?? level,
  levelDefault: (level) => `Wie überall: ${levels[level] ?? level}`,
  whatFor: "Worüber du benachrichtigt wirst",
  channels: "In Kanälen",
  channelsHint: "Ein Kanal kann seine eigene Einstellung haben: Nimm die Glocke über seinen Nachrichten.",
  directMessages: "Direktnachrichten",
  how: "Wie",
  sound: "Ton",
  sounds: { default: "Hell", mention: "Schnell", dm: "Sanft" },
  listen: "Anhören",
  desktop: "Auf dem Bildschirm zeigen",
  desktopHint: "Wenn diese Seite offen ist, du aber gerade etwas anderes ansiehst.",
  device: "Auf diesem Gerät, auch wenn Rookery geschlossen ist",
  deviceHint: {
    on: "Dieser Browser benachrichtigt dich, außer während du Rookery irgendwo ansiehst.",
    off: "Dein Browser fragt dich vorher um Erlaubnis.",
    blocked:
      "Dein Browser verbietet es. Erlaube Benachrichtigungen für diese Seite in seinen Einstellungen und komm dann zurück.",
    insecure: "Braucht HTTPS. Öffne diesen Server über eine https://-Adresse oder bitte den Admin, eine einzurichten.",
    impossible: "Dieser Browser kann es nicht. Auf dem iPhone: Leg Rookery zuerst auf den Home-Bildschirm.",
    unknown: "",
  },
  test: "Test senden",
  tested: "Ein Test ist unterwegs zu deinen Geräten.",
};

const did: Record<string, string> = {
  USER_MENTION: "hat dich erwähnt",
  SPECIAL_MENTION: "hat alle erwähnt",
  DIRECT_MESSAGE: "hat dir geschrieben",
  CHANNEL_MESSAGE: "hat geschrieben",
  THREAD_REPLY: "hat in einem Thread geantwortet, dem du folgst",
};

const levels: Record<string, string> = { all: "Jede Nachricht", mentions: "Nur Erwähnungen", none: "Nichts" };
