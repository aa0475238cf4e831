import type { Texts } from "..";
import { number } from "../format";

export const poll: Texts["poll"] = {
  question: "Frage",
  answer: (position) => `Antwort ${position}`,
  addAnswer: "Antwort hinzufügen",
  removeAnswer: (position) => `Antwort ${position} entfernen`,
  addEmoji: (position) => `Emoji zu Antwort ${position} hinzufügen`,
  removeEmoji: (position) => `Emoji von Antwort ${position} entfernen`,
  duration: "Dauer",
  allowMultiple: "Mehrere Antworten erlauben",
  createNote:
    "Alle in dieser Unterhaltung sehen, wer wofür gestimmt hat. Du kannst die Umfrage später nicht bearbeiten.",

  selectOne: "Wähle eine Antwort",
  selectMany: "Wähle eine oder mehrere Antworten",
  votes: (count) => (count === 1 ? "1 Stimme" : `${number(count)} Stimmen`),
  voters: (count) => (count === 1 ? "1 Person" : `${number(count)} Personen`),
  ends: (relativeTime) => `Endet ${relativeTime}`,
  finalResults: "Endergebnis",
  viewVotes: "Stimmen ansehen",
  votesTitle: "Stimmen",
  answerLabel: "Antwort",
  noVotes: "Keine Stimmen",
  end: "Umfrage beenden",
  endTitle: "Umfrage beenden?",
  endNote:
    "Niemand kann mehr abstimmen, und das Ergebnis wird bekannt gegeben. Das lässt sich nicht rückgängig machen.",

  winner: (answer, count) =>
    count === 1 ? `Gewonnen hat: ${answer} (1 Stimme)` : `Gewonnen hat: ${answer} (${count} Stimmen)`,
  tie: (answers, count) =>
    count === 1 ? `Gleichstand: ${answers} (1 Stimme)` : `Gleichstand: ${answers} (${count} Stimmen)`,
  viewPoll: "Umfrage ansehen",
};
