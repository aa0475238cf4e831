import type { Texts } from "..";
import { number } from "../format";

export const retention: Texts["retention"] = {
  fields: {
    messageRetentionDays: "Nachrichten aufbewahren",
    fileRetentionDays: "Dateien aufbewahren",
    logRetentionDays: "Audit-Log aufbewahren",
  },
  amounts: {
    messages: (n) => (n === 1 ? "1 Nachricht" : `${number(n)} Nachrichten`),
    files: (n) => (n === 1 ? "1 Datei" : `${number(n)} Dateien`),
    losingFiles: (n) => `etwaige Dateien von ${n === 1 ? "1 Nachricht" : `${number(n)} Nachrichten`}`,
    logEntries: (n) => (n === 1 ? "1 Log-Eintrag" : `${number(n)} Log-Einträge`),
  },

  shortenTitle: "Aufbewahrungsfrist verkürzen?",
  shorten: "Frist verkürzen",
  counting: "Wird gezählt …",
  notCounted: "Wie viel gelöscht wird, ließ sich nicht zählen.",
  noneFound: "Bisher wurde nichts gefunden, das so alt ist.",
  deletesAbout: (amount) => `Das löscht etwa ${amount}.`,
  deletesAtLeast: (amount) => `Das löscht mindestens ${amount}.`,
  onlyReadable: "Unterhaltungen, die du nicht lesen kannst, sind nicht mitgezählt. Es kann also mehr gelöscht werden.",
  publicPages: "Gelöschte Inhalte verschwinden auch von öffentlichen Seiten.",
  delay:
    "Die Änderung gilt in 48 Stunden. Die Eigentümer werden benachrichtigt und können sie bis dahin zurücknehmen. Danach lässt sie sich nicht rückgängig machen.",

  pending: "Eine kürzere Aufbewahrungsfrist löscht bald ältere Inhalte.",
  review: "Prüfen",
  title: "Automatisches Löschen",
  wholeServer: "Ganzer Server",
  unlimited: "unbegrenzt",
  change: (next, current, when) => `${next} statt ${current}, ab ${when}.`,
  changedBy: (name) => `Geändert von ${name}.`,
  cancel: "Zurücknehmen",
  cancelAll: "Alle zurücknehmen",
  canceled: "Änderung zurückgenommen",

  paused: (until) => `Das automatische Löschen pausiert bis ${until}.`,
  pauseReasons: {
    RESTORE:
      "Der Server wurde aus einem Backup wiederhergestellt. Wähle bis dahin längere Aufbewahrungsfristen und stelle zuletzt gelöschte Kanäle und Communitys wieder her, wenn ältere Inhalte bleiben sollen.",
    CLOCK_JUMP:
      "Die Uhr des Servers ist vorgesprungen, oder er war länger als einen Tag aus. Prüfe, ob sein Datum stimmt.",
    CLOCK_SKEW:
      "Die Uhr des Servers war der seiner Datenbank mehr als einen Tag voraus. Die Pause endet 48 Stunden, nachdem beide wieder übereinstimmen.",
  },

  importExpires: (amount) =>
    `Die Aufbewahrungsfristen löschen ${amount} aus diesem Import, meist innerhalb einer Stunde danach. Wähle jetzt längere Fristen, um das zu verhindern.`,
};
