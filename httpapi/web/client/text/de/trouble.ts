import type { Texts } from "..";

export const trouble: Texts["trouble"] = {
  noAnswer: "Der Server antwortet nicht.",
  unreachable: "Diese Seite öffnet sich, sobald die Verbindung wieder steht.",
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
  noPermissionToWrite: "Du darfst in diesem Kanal keine Nachrichten senden.",
  noPermissionToAttach: "Du darfst in diesem Kanal keine Dateien anhängen.",
  noPermissionToJoin: "Du darfst an diesem Anruf nicht teilnehmen.",
  slowModeOn: (pause) => `Langsamer Modus: ${pause} Pause zwischen Nachrichten.`,
  slowModeWait: (time) => `Langsamer Modus: Noch ${time}, bis du wieder senden kannst.`,
  channelGone: "Kanal nicht verfügbar",
  channelGoneHint: "Er wurde gelöscht, oder du hast keinen Zugriff darauf.",
  noAccessTo: (channel) => `Du hast keinen Zugriff auf ${channel}`,
  managedChannelHint: "Du kannst dir in den Einstellungen des Kanals Zugriff geben.",
  privateChannelHint:
    "Dieser Kanal ist privat. Du siehst ihn, weil du Kanäle verwaltest. Bitte eines seiner Mitglieder, dich hinzuzufügen.",
  noPermissionToRead: "Deine Rollen oder die Rechte des Kanals erlauben es nicht, Nachrichten zu lesen.",
  goElsewhere: "Zu einem anderen Kanal",
  goBack: "Zurück",
  forbidden: "Das darfst du nicht.",
  tooLong: "Das ist zu lang.",
  tooMany: "Das war zu schnell. Warte einen Moment.",
  unknown: "Das hat nicht geklappt.",
  newVersion: "Diese Seite ist von einer älteren Version.",
  reload: "Neu laden",
};
