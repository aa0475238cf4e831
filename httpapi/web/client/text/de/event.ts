import type { Texts } from "..";
import { number } from "../format";

const weeks = ["ersten", "zweiten", "dritten", "vierten", "fünften"];
const daily = (interval: number) => (interval === 1 ? "Jeden Tag" : `Alle ${interval} Tage`);
const monthly = (interval: number) => (interval === 1 ? "Jeden Monat" : `Alle ${interval} Monate`);

export const event: Texts["event"] = {
  events: "Events",
  all: "Alle Events",
  none: "Keine anstehenden Events",
  noneNote: "Hier erscheinen geplante Anrufe und Treffen.",
  unavailable: "Event nicht verfügbar",
  unavailableNote: "Dieses Event wurde gelöscht, oder du hast keinen Zugriff darauf.",
  statuses: { active: "Läuft gerade", completed: "Beendet", canceled: "Abgesagt" },
  join: "Beitreten",
  joinNamed: (name) => `${name} beitreten`,
  openCall: "Öffnen",
  interested: "Interessiert",
  interestedCount: (count) => `${number(count)} interessiert`,
  interestedMembers: "Interessierte Mitglieder",
  noInterest: "Noch ist niemand interessiert.",
  createdBy: (name) => `Erstellt von ${name}`,
  copyLink: "Link kopieren",
  manage: "Event verwalten",
  create: "Event erstellen",
  edit: "Event bearbeiten",
  start: "Event starten",
  keep: "Event behalten",
  end: {
    title: "Event beenden?",
    note: "Das Event lässt sich nicht erneut starten. Ein Anruf in seinem Kanal läuft weiter.",
    button: "Event beenden",
  },
  endRepeatingNote: "Das Event findet am nächsten Termin wieder statt. Ein Anruf in seinem Kanal läuft weiter.",
  cancel: {
    title: "Event absagen?",
    note: "Alle anstehenden Termine werden abgesagt und interessierte Mitglieder benachrichtigt. Das lässt sich nicht rückgängig machen.",
    button: "Event absagen",
  },
  delete: {
    title: "Event löschen?",
    note: "Das Event und die Liste der Interessierten werden gelöscht. Niemand wird benachrichtigt. Das lässt sich nicht rückgängig machen.",
    button: "Event löschen",
  },

  name: "Name des Events",
  description: "Beschreibung",
  where: "Wo",
  elsewhere: "An einem anderen Ort",
  location: "Ort",
  startTime: "Beginn",
  endTime: "Ende",
  optionalEndTime: "Ende (optional)",
  timeZone: "Zeitzone",
  timeZoneHint: "Mitglieder sehen die Uhrzeit in ihrer eigenen Zeitzone.",
  repeat: "Wiederholung",
  cover: "Titelbild",
  coverHint: "Am besten 1200 × 400 Pixel.",
  resetsDates: "Ein neuer Zeitplan kann verschobene und ausgelassene Termine zurücksetzen.",

  never: "Keine Wiederholung",
  workdays: "Montag bis Freitag",
  daily,
  weekly: (interval, days) => (interval === 1 ? `Jeden ${days}` : `Alle ${interval} Wochen am ${days}`),
  monthlyByDate: (interval, day) => `${monthly(interval)} am ${day}.`,
  monthlyByWeek: (interval, week, day) => `${monthly(interval)} am ${weeks[week - 1] ?? "letzten"} ${day}`,
  yearly: (interval, date) => (interval === 1 ? `Jedes Jahr am ${date}` : `Alle ${interval} Jahre am ${date}`),
  zoneNamed: (zone) => `Zeitzone: ${zone}`,

  dates: "Nächste Termine",
  changeDate: (date) => `${date} ändern`,
  moveDate: "Termin verschieben",
  skipDate: "Termin auslassen",
  restoreDate: "Termin wiederherstellen",
  skipped: "Fällt aus",
  movedFrom: (date) => `Verschoben, ursprünglich am ${date}`,

  feed: "Kalender-Abo",
  feedNote: "Sieh die Events, die dich interessieren, aus allen deinen Communitys in deiner Kalender-App.",
  feedLink: "Abo-Link",
  feedLinkHint: "Dieser Link wird nur einmal angezeigt. Wer ihn hat, kann diese Events sehen.",
  feedSince: (date) =>
    `Du hast am ${date} einen Link erstellt. Wenn du ihn ersetzt oder widerrufst, werden Kalender mit diesem Link nicht mehr aktualisiert.`,
  createFeed: "Link erstellen",
  replaceFeed: "Link ersetzen",
  revokeFeed: "Link widerrufen",
  subscribe: "In Kalender-App abonnieren",
};
