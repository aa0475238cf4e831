import type { Texts } from "..";
import { number } from "../format";

export const retention: Texts["retention"] = {
  fields: {
    messageRetentionDays: "Nachrichten aufbewahren",
    fileRetentionDays: "Dateien aufbewahren",
    logRetentionDays: "Audit-Log aufbewahren",
  },
  newPeriod: (setting, duration) => `${setting}: ${duration}`,

  shortenTitle: "Aufbewahrungsfrist verkürzen?",
  shorten: "Frist verkürzen",
  counting: "Wird gezählt …",
  notCounted: "Wie viel gelöscht wird, ließ sich nicht zählen.",
  noneFound: "Bisher wurde nichts gefunden, das so alt ist.",
  deletesAbout: {
    messages: (count) =>
      count === 1 ? `Das löscht etwa ${number(count)} Nachricht.` : `Das löscht etwa ${number(count)} Nachrichten.`,
    files: (count) =>
      count === 1 ? `Das löscht etwa ${number(count)} Datei.` : `Das löscht etwa ${number(count)} Dateien.`,
    logEntries: (count) =>
      count === 1 ? `Das löscht etwa ${number(count)} Log-Eintrag.` : `Das löscht etwa ${number(count)} Log-Einträge.`,
  },
  deletesAtLeast: {
    messages: (count) =>
      count === 1
        ? `Das löscht mindestens ${number(count)} Nachricht.`
        : `Das löscht mindestens ${number(count)} Nachrichten.`,
    files: (count) =>
      count === 1 ? `Das löscht mindestens ${number(count)} Datei.` : `Das löscht mindestens ${number(count)} Dateien.`,
    logEntries: (count) =>
      count === 1
        ? `Das löscht mindestens ${number(count)} Log-Eintrag.`
        : `Das löscht mindestens ${number(count)} Log-Einträge.`,
  },
  onlyReadable: "Unterhaltungen, die du nicht lesen kannst, sind nicht mitgezählt. Es kann also mehr gelöscht werden.",
  publicPages: "Gelöschte Inhalte verschwinden auch von öffentlichen Seiten.",
  delay:
    "Die Änderung gilt in 48 Stunden. Die Eigentümer werden benachrichtigt und können sie bis dahin zurücknehmen. Danach lässt sie sich nicht rückgängig machen.",

  pending: "Eine kürzere Aufbewahrungsfrist löscht bald ältere Inhalte.",
  review: "Prüfen",
  title: "Automatisches Löschen",
  wholeServer: "Ganzer Server",
  change: (setting, duration, oldDuration, time) => `${setting}: ${duration} statt ${oldDuration}, ab ${time}.`,
  changeFromUnlimited: (setting, duration, time) => `${setting}: ${duration} statt unbegrenzt, ab ${time}.`,
  changedBy: (name) => `Geändert von ${name}.`,
  cancel: "Zurücknehmen",
  cancelAll: "Alle zurücknehmen",
  canceled: "Änderung zurückgenommen",

  paused: (time) => `Das automatische Löschen pausiert bis ${time}.`,
  pauseReasons: {
    RESTORE:
      "Der Server wurde aus einem Backup wiederhergestellt. Wähle bis dahin längere Aufbewahrungsfristen und stelle zuletzt gelöschte Kanäle und Communitys wieder her, wenn ältere Inhalte bleiben sollen.",
    CLOCK_JUMP:
      "Die Uhr des Servers ist vorgesprungen, oder er war länger als einen Tag aus. Prüfe, ob sein Datum stimmt.",
    CLOCK_SKEW:
      "Die Uhr des Servers war der seiner Datenbank mehr als einen Tag voraus. Die Pause endet 48 Stunden, nachdem beide wieder übereinstimmen.",
  },

  importExpires: {
    messages: (count) =>
      count === 1
        ? `Die Aufbewahrungsfristen löschen ${number(count)} Nachricht aus diesem Import.`
        : `Die Aufbewahrungsfristen löschen ${number(count)} Nachrichten aus diesem Import.`,
    losingFiles: (count) =>
      count === 1
        ? `Die Aufbewahrungsfristen löschen etwaige Dateien von ${number(count)} Nachricht aus diesem Import.`
        : `Die Aufbewahrungsfristen löschen etwaige Dateien von ${number(count)} Nachrichten aus diesem Import.`,
  },
  importExpiresNote:
    "Das geschieht meist innerhalb einer Stunde nach dem Import. Wähle jetzt längere Fristen, um das zu verhindern.",
};
