import type { Texts } from "..";

export const saved: Texts["saved"] = {
  title: "Gespeicherte Nachrichten",
  save: "Für später speichern",
  wasSaved: "Nachricht gespeichert",
  remove: "Nicht mehr speichern",
  wasRemoved: "Aus den gespeicherten Nachrichten entfernt",
  emptyTitle: "Noch nichts gespeichert",
  emptyText: "Wähle im Menü einer Nachricht „Für später speichern“ oder „Erinnere mich“. Nur du siehst diese Liste.",
  unavailable: "Diese Nachricht wurde gelöscht, oder du hast keinen Zugriff mehr darauf.",
  showMore: "Mehr anzeigen",

  remindMe: "Erinnere mich",
  remindAgain: "Noch einmal erinnern",
  changeReminder: "Erinnerung ändern",
  removeReminder: "Erinnerung entfernen",
  presets: {
    in20Minutes: "In 20 Minuten",
    in1Hour: "In 1 Stunde",
    in3Hours: "In 3 Stunden",
    tomorrow: "Morgen",
    nextMonday: "Nächsten Montag",
  },
  customTime: "Andere Zeit",
  dateAndTime: "Datum und Uhrzeit",
  setReminder: "Erinnern",
  reminderSet: (time) => `Du wirst erinnert: ${time}`,
  reminderAt: (time) => `Erinnerung: ${time}`,
  problems: {
    past: "Wähle eine Zeit in der Zukunft.",
    tooFar: "Wähle eine Zeit in den nächsten zwölf Monaten.",
    skipped: "Diese Uhrzeit fällt wegen der Zeitumstellung aus. Wähle eine andere.",
  },

  reminders: "Erinnerungen",
  kinds: {
    message: "Erinnerung",
    eventSoon: "Event beginnt",
    eventMoved: "Event verschoben",
    eventCanceled: "Event abgesagt",
  },
};
