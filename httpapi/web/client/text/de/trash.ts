import type { Texts } from "..";

export const trash: Texts["trash"] = {
  title: "Zuletzt gelöscht",
  communities: "Zuletzt gelöschte Communitys",
  channelsLead:
    "Ein wiederhergestellter Kanal bekommt seine Nachrichten, Dateien und Berechtigungen zurück. Er wird nicht im Web veröffentlicht.",
  noChannels: "Keine kürzlich gelöschten Kanäle.",
  deleted: (time) => `Gelöscht am ${time}`,
  keptUntil: (time) => `Aufbewahrt bis ${time}`,
  overdue: "Wird bald endgültig gelöscht",
  restore: "Wiederherstellen",
  restoreItem: (name) => `${name} wiederherstellen`,
  restored: (name) => `${name} wurde wiederhergestellt.`,
  madePrivate: (name) =>
    `${name} wurde als privater Kanal wiederhergestellt, weil geänderte Rollen ihn für mehr Leute geöffnet hätten. Das kannst du in seinen Einstellungen ändern.`,
  purge: "Jetzt löschen",
  purgeItem: (name) => `${name} jetzt löschen`,
  purgeTitle: (name) => `${name} endgültig löschen?`,
  purgeNote: "Alle Nachrichten und Dateien darin werden gelöscht. Das lässt sich nicht rückgängig machen.",
  permanent: "Das lässt sich nicht rückgängig machen.",
  undo: {
    channel: (duration) =>
      `Admins können den Kanal ${duration} lang in den Einstellungen der Community unter „Zuletzt gelöscht“ wiederherstellen.`,
    owner: (duration) =>
      `Ihr Eigentümer kann die Community ${duration} lang unter „Community hinzufügen“ wiederherstellen.`,
    server: (duration) =>
      `Ein Eigentümer des Servers kann die Community ${duration} lang unter Dieser Server → Communitys wiederherstellen.`,
  },
  period: "Gelöschte Kanäle und Communitys aufbewahren",
  periodHint: "So lange lassen sie sich wiederherstellen. Eine Änderung gilt nur für das, was danach gelöscht wird.",
  changePeriod: "Frist ändern",
  dontKeep: "Nicht aufbewahren",
};
