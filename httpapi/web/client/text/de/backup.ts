import type { Texts } from "..";

export const backup: Texts["backup"] = {
  title: "Backups",
  note: "Ein Backup enthält alle Nachrichten, Dateien, Konten und Schlüssel dieses Servers.",
  restoreNote: "Der Betreiber stellt ein Backup über die Kommandozeile wieder her.",
  backUpNow: "Jetzt sichern",
  running: "Backup läuft …",
  warnings: {
    FAILED: "Beim letzten Backup gab es ein Problem",
    OVERDUE: "Ein Backup ist überfällig",
    NONE: "Dieser Server hat kein aktuelles Backup",
  },
  atRisk: "Wenn der Server seine Daten verliert, ist alles seit dem letzten Backup weg.",
  copy: "Dieser Server ist eine Testkopie",
  copyHint:
    "Er verschickt keine E-Mails und Push-Benachrichtigungen, erstellt keine geplanten Backups und löscht keine Dateien. Soll er ein echter Server werden, stoppe ihn und führe aus:",
  sameDisk: "Diese Backups schützen nicht vor einem Ausfall der Festplatte",
  sameDiskHint:
    "Sie liegen im Datenordner des Servers. Lade regelmäßig ein Backup herunter, oder bitte den Betreiber, eine andere Festplatte oder einen Bucket einzustellen:",
  last: "Letztes Backup",
  noBackups: "Noch keine Backups",
  missingFiles: (missing, total) => `Im Speicher fehlende Dateien: ${missing} von ${total}`,
  kinds: { SCHEDULED: "Geplant", MANUAL: "Manuell", COMMAND: "Kommandozeile", DOWNLOAD: "Heruntergeladen" },
  schedule: "Geplante Backups",
  next: (time, count) =>
    `Nächstes Backup: ${time}. ${count === 1 ? "1 Backup wird" : `Die letzten ${count} werden`} aufbewahrt.`,
  disabled: "Sichert in den Datenordner des Servers, solange genug Platz ist.",
  noDestination: "Aus. Der Betreiber kann mit --backup-to einen Ordner oder Bucket wählen.",
  destination: "Ziel",
  others: "Andere Backups",
  othersHint:
    "Im Ziel liegen auch Backups eines anderen Servers oder von vor einer Wiederherstellung. Sie werden nicht automatisch gelöscht.",
  downloadTitle: "Neues Backup herunterladen",
  downloadHint: "Halte die Datei geheim. Wer sie hat, kann alle Nachrichten lesen und jedes Konto benutzen.",
  download: "Herunterladen",
  stored: "Gespeicherte Backups",
  freeSpace: "Speicherplatz freigeben",
  freeSpaceHint: "Gelöschte Dateien belegen Platz, solange ein Backup sie enthält.",
  deleteAll: "Backups löschen",
  deleteTitle: "Alle gespeicherten Backups löschen?",
  deleteNote: "Das gilt auch für Backups von vor einer Wiederherstellung und lässt sich nicht rückgängig machen.",
};
