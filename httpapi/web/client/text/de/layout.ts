import type { layout as english } from "../en/layout";

export const layout: typeof english = {
  lead: "Zieh Kanäle und Kategorien in die Reihenfolge, die alle sehen, oder nimm die Pfeiltasten auf einem Griff.",
  place: (name, at, of, category) =>
    `${name} steht jetzt auf Platz ${at} von ${of}${category ? ` in ${category}` : ""}`,

  category: "Kategorie",
  noCategory: "Ohne Kategorie",
  newCategory: "Kategorie erstellen",
  newCategoryHint: "Mitglieder sehen eine Kategorie, sobald sie einen Kanal darin sehen dürfen.",
  categoryName: "Name der Kategorie",
  categorySettings: "Einstellungen der Kategorie",
  deleteCategory: "Kategorie löschen",
  deleteCategoryTitle: (name) => `${name} löschen?`,
  deleteCategoryNote: "Die Kanäle darin bleiben, mit ihren Nachrichten und Berechtigungen.",

  syncTitle: "Berechtigungen synchronisieren?",
  syncNote: (channel, category) =>
    `Dann übernimmt „${channel}“ die Berechtigungen von „${category}“, auch bei späteren Änderungen. Das kann ändern, wer den Kanal sieht.`,
  syncPermissions: "Synchronisieren",
  keepPermissions: "Berechtigungen behalten",

  topic: "Kanalthema",
  topicHint: "Steht oben im Kanal. Formatierung und Links sind möglich.",

  archive: "Kanal archivieren",
  archiveTitle: (name) => `${name} archivieren?`,
  archiveNote:
    "Mitglieder können den Kanal weiter lesen und durchsuchen, aber niemand kann darin schreiben, reagieren oder sprechen. Du kannst ihn jederzeit wiederherstellen.",
  restore: "Kanal wiederherstellen",
  restoreNamed: (name) => `${name} wiederherstellen`,

  template: "Vorlage",
  templates: {
    FRIENDS: { name: "Freunde", hint: "Plaudern, planen, reden" },
    CLUB: { name: "Verein", hint: "Neues, Termine, Vorstand" },
    PUBLIC: { name: "Öffentliche Community", hint: "Regeln, Hilfe, Moderation" },
    NONE: { name: "Ohne Vorlage", hint: "Ein Kanal" },
  },
  inviteLink: "Einladungslink",
  joinCommunity: "Community beitreten",
  notAnInvite: "Das ist kein Einladungslink. Füge den ganzen Link ein.",
  unknownInvite: "Diese Einladung gilt nicht. Bitte um eine neue.",
  foreignInvite: "Diese Einladung gehört zu einem anderen Server. Öffne den Link im Browser.",
  found: "Gründen",
  leaveNote: "Deine Nachrichten bleiben. Zurück kommst du mit einer Einladung.",
  channelSettings: "Einstellungen des Kanals",
  deleteChannel: "Kanal löschen",
  deleteChannelTitle: (name) => `${name} löschen?`,
  deleteChannelNote:
    "Alle Nachrichten und Dateien darin werden für alle gelöscht. Das lässt sich nicht rückgängig machen.",
  rules: "Regeln",
};
