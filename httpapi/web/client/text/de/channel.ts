import type { Texts } from "..";

export const channel: Texts["channel"] = {
  newChannel: "Neuer Kanal",
  newChannelIn: (category) => `Neuer Kanal in ${category}`,
  archived: "Archiviert",
  showTopic: "Ganzes Thema anzeigen",
  channelMenu: (name) => `Aktionen für ${name}`,
  channelPeople: "Leute in diesem Kanal",
  moveUp: "Nach oben",
  moveDown: "Nach unten",

  kind: "Art des Kanals",
  textChannel: "Text",
  textChannelHint: "Schreiben und teilen",
  voiceChannel: "Sprache",
  voiceKind: "Sprachkanal",
  voiceChannelHint: "Reden und zeigen",
  channelName: "Name des Kanals",
  channelTitle: (name) => `Kanal ${name}`,
  create: "Anlegen",
  private: "Privat",
  slowMode: "Langsamer Modus",
  userLimit: "Benutzerlimit",
  userLimitHint: "Moderatoren kommen auch in einen vollen Kanal.",
  noUserLimit: "Kein Limit",
  slowModeHint: "Wie lange alle zwischen zwei Nachrichten warten.",
  slow: (duration) => `Langsamer Modus: ${duration}`,
  letIn: "Jemanden hereinlassen",
  showOut: (name) => `${name} entfernen`,
  settingsOf: (name) => `Einstellungen von ${name}`,

  orderLead:
    "Zieh Kanäle und Kategorien in die Reihenfolge, die alle sehen, oder nimm die Pfeiltasten auf einem Griff.",
  moved: (name, position, total) => `${name} steht jetzt auf Platz ${position} von ${total}`,
  movedInCategory: (name, position, total, category) =>
    `${name} steht jetzt auf Platz ${position} von ${total} in ${category}`,

  category: "Kategorie",
  noCategory: "Ohne Kategorie",
  newCategory: "Kategorie erstellen",
  newCategoryHint: "Mitglieder sehen eine Kategorie, sobald sie einen Kanal darin sehen dürfen.",
  categoryName: "Name der Kategorie",
  categorySettings: "Einstellungen der Kategorie",
  deleteCategory: "Kategorie löschen",
  deleteCategoryTitle: (name) => `${name} löschen?`,
  deleteCategoryNote:
    "Die Kanäle darin bleiben, mit ihren Nachrichten und Berechtigungen. Ein doppelter Name bekommt eine Nummer.",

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
  channelSettings: "Einstellungen des Kanals",
  deleteChannel: "Kanal löschen",
  deleteChannelTitle: (name) => `${name} löschen?`,
  deleteChannelNote: "Alle Nachrichten und Dateien darin werden für alle gelöscht.",
  slowThreads: "Langsamer Modus gilt auch in Threads",
  duplicate: "Kanal duplizieren",
  copyName: (name) => `${name}-kopie`,
  privateHint: "Wer über dir steht, behält den Zugriff. Weitere fügst du nach dem Speichern hinzu.",
};
