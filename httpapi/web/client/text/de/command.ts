import type { Texts } from "..";

export const command: Texts["command"] = {
  commands: "Befehle",
  noCommands: "Hier gibt es keine Befehle",
  moreCommands: "Tippe weiter, um mehr Befehle zu sehen.",
  options: "Optionen",
  optional: "optional",
  suggestions: "Vorschläge",
  noSuggestions: "Keine Vorschläge",
  noSuggestionsFrom: (bot) => `${bot} hat keine Vorschläge geschickt.`,
  yes: "Ja",
  no: "Nein",
  uploadFile: "Datei hochladen …",
  waitingForUpload: "Der Befehl wird gesendet, sobald die Datei hochgeladen ist.",
  sendAsText: "Als Nachricht senden",
  between: (least, most) => `${least} bis ${most}`,
  atLeast: (least) => `mindestens ${least}`,
  atMost: (most) => `höchstens ${most}`,

  chooseCommand: "Wähle einen Befehl aus der Liste.",
  unavailable:
    "Einen Befehl mit diesem Namen kannst du hier nicht verwenden. Um den Text als Nachricht zu senden, beginne ihn mit einem Leerzeichen.",
  strayText: "Dieser Text gehört zu keiner Option.",
  required: "Diese Option fehlt noch.",
  chooseFromList: "Wähle einen Wert aus der Liste.",
  noMatch: "Dieser Name wurde nicht gefunden. Wähle einen aus der Liste.",
  severalMatches: "Diesen Namen gibt es mehrmals. Wähle einen aus der Liste.",
  noFile: "Hänge eine Datei mit diesem Namen an oder wähle eine aus der Liste.",
  brokenFile: "Diese Datei konnte nicht hochgeladen werden.",

  used: "verwendete",
  sending: "Befehl wird gesendet …",
  thinking: (bot) => `${bot} denkt nach …`,
  noAnswer: (bot) => `${bot} hat nicht geantwortet.`,
  waiting: "Warte auf den Bot …",
  answeredBelow: (bot) => `${bot} hat am Ende der Unterhaltung geantwortet.`,
  onlyYou: "Nur du kannst das sehen",
  dismiss: "Verwerfen",

  opensLink: (host) => `Öffnet ${host} in einem neuen Tab`,
  select: "Triff eine Auswahl",
  search: "Suchen",
  noResults: "Keine Treffer",
  done: "Fertig",
  selectCount: (least, most) =>
    least === most ? `Wähle ${most}` : least <= 1 ? `Wähle bis zu ${most}` : `Wähle ${least} bis ${most}`,

  submit: "Absenden",
  goesTo: (bot) => `Dieses Formular geht an ${bot}. Gib keine Passwörter oder andere vertrauliche Daten ein.`,
};
