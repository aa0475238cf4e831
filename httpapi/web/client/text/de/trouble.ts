import type { Texts } from "..";

export const trouble: Texts["trouble"] = {
  noAnswer: "Der Server antwortet nicht.",
  unreachable: "Diese Seite öffnet sich, sobald er wieder da ist.",
  offline: "Du bist offline.",
  waiting: (n) =>
    n === 0
      ? "Schreib ruhig weiter, es wird später gesendet."
      : `Schreib ruhig weiter. ${n === 1 ? "1 Nachricht wartet" : `${n} Nachrichten warten`} noch.`,
  reconnecting: "Verbindet neu",
  tryNow: "Jetzt versuchen",
  nextTry: (seconds) => `Nächster Versuch in ${seconds} s`,
  notFound: "Das gibt es nicht, oder du darfst es nicht sehen.",
  waitingToSend: "Wartet auf Versand",
  refused: "Nicht gesendet",
  slowMode: (seconds) => `Langsamer Modus: In ${seconds} s kannst du wieder schreiben.`,
  timedOut: "Du hast eine Auszeit und kannst gerade nicht schreiben.",
  noWriting: "Du kannst hier nicht schreiben.",
  forbidden: "Das darfst du nicht.",
  tooLong: "Das ist zu lang.",
  tooMany: "Das war zu schnell. Warte einen Moment.",
  unknown: "Das hat nicht geklappt.",
  newVersion: "Diese Seite ist von einer älteren Version.",
  reload: "Neu laden",
};
