import type { Texts } from "..";

const left = (seconds: number) => {
  if (seconds < 90) return seconds === 1 ? "1 Sekunde" : `${seconds} Sekunden`;
  return `${Math.round(seconds / 60)} Minuten`;
};

export const message: Texts["message"] = {
  suggestions: "Vorschläge",
  people: (n) => (n === 1 ? "1 Person" : `${n} Personen`),
  here: "Alle, die online sind",
  channel: "Alle in diesem Kanal",

  attach: "Dateien anhängen",
  format: "Formatieren",
  bold: "Fett",
  italic: "Kursiv",
  strike: "Durchgestrichen",
  code: "Code",
  spoiler: "Verborgen bis zum Klick",
  emoji: "Emoji",
  files: "Dateien zum Senden",
  editFile: (name) => `${name} bearbeiten`,
  altText: "Alternativtext",
  altTextHint: "Beschreibe den Inhalt für alle, die ihn nicht sehen können.",
  markSpoiler: "Als Spoiler markieren",
  spoilerFile: "Spoiler",
  revealFile: "Spoiler anzeigen",
  removeFile: (name) => `${name} entfernen`,
  tooMany: (most) => `Eine Nachricht kann ${most} Dateien haben. Schick die übrigen mit der nächsten.`,
  tooLong: (count, most) => `Diese Nachricht hat ${count} Zeichen. Kürze sie auf höchstens ${most}.`,
  tooManyMentions: "Diese Nachricht hat zu viele Erwähnungen. Teile sie in mehrere Nachrichten auf.",
  silent: "lautlos gesendet",
  unknownEmoji: (name) => `Das Emoji ${name} wurde nicht gefunden. Wähle eines aus den Vorschlägen.`,
  nothingToReactTo: "Keine Nachricht zum Reagieren. Spring zuerst zur neuesten Nachricht.",
  fixFiles: "Entferne zuerst die roten Dateien, sie lassen sich nicht senden.",
  spoilerExposed: "Der Text lässt sich nicht ganz verbergen. Entferne /spoiler und setze || um jeden Teil.",
  nextInLine: "Als Nächstes dran",
  waitsForConnection: "Unterbrochen, geht von selbst weiter",
  lostFile: "Der Browser hat diese Datei nicht behalten. Wähl sie noch einmal aus.",
  ready: (size) => `${size}, bereit`,
  sending: (sent, size, seconds) => `${sent} von ${size}${seconds === undefined ? "" : `, noch ${left(seconds)}`}`,
  tooLarge: (size, limit) => `${size}. Solche Dateien dürfen hier bis zu ${limit} haben.`,
  quotaFull: (size, left) => `${size}. Du hast noch ${left} Speicher frei.`,
  brokenUpload: "Das Hochladen ist mehrmals abgebrochen.",
  pastedPicture: "Eingefügtes Bild",
  dropTitle: (where) => `In ${where} ablegen`,
  dropText: (n) => `${n === 1 ? "1 Datei" : `${n} Dateien`}. Du kannst vorher noch etwas schreiben.`,
  dropSend: ["Mit", "gleich senden"],

  sendingFiles: (n) => (n === 1 ? "1 Datei wird gesendet" : `${n} Dateien werden gesendet`),
  sendingPictures: (n) => (n === 1 ? "1 Bild wird gesendet" : `${n} Bilder werden gesendet`),
  slowMode: (seconds) => `Langsamer Modus: Das wird in ${seconds} s gesendet.`,
  stop: "Stopp",
  edit: "Bearbeiten",
  discard: "Verwerfen",
  sendAnyway: "Ohne sie senden",

  bot: "Bot",

  download: (name) => `${name} herunterladen`,
  play: (name) => `${name} abspielen`,
  pause: "Pause",
  position: "Stelle",
  speed: (speed) => `Tempo ${speed}×`,
  soundOnly: "Dein Browser kann nur den Ton dieser Datei abspielen.",
  cantPlay: "Dein Browser kann das nicht abspielen.",
  pictureOf: (n, all) => `${n} von ${all}`,
  zoomIn: "Vergrößern",
  zoomOut: "Verkleinern",
  before: "Bild davor",
  after: "Nächstes Bild",

  deletedEmoji: "Gelöschtes Emoji",

  showAll: "Alles zeigen",
  showLess: "Weniger zeigen",

  memo: "Sprachnotiz",
  recording: "Aufnahme läuft",
  finishMemo: "Aufnahme beenden",
  discardMemo: "Aufnahme verwerfen",
  memoNeedsHttps:
    "Aufnahmen brauchen HTTPS. Öffne diesen Server über eine https://-Adresse oder bitte den Admin, eine einzurichten.",
};
