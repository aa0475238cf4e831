import type { roleTexts as english } from "../en/roles";

export const roleTexts: typeof english = {
  color: "Farbe",
  colorHint: "Namen haben die Farbe der höchsten Rolle, die eine hat.",
  noColor: "Keine Farbe",
  customColor: "Eigene Farbe",
  colors: ["Rot", "Orange", "Gelb", "Grün", "Türkis", "Blau", "Lila", "Pink"],
  hoist: "Getrennt anzeigen",
  hoistHint: "Wer diese Rolle hat und online ist, steht in der Mitgliederliste in einer eigenen Gruppe.",
  mentionable: "Alle dürfen diese Rolle erwähnen",
  mentionableHint: "Wer alle erwähnen darf, kann sie immer erwähnen.",
  selfAssignable: "Mitglieder können diese Rolle wählen",
  selfAssignableHint: "Das geht im Menü der Community. Sie gibt keinen Rang und darf keine Moderationsrechte haben.",

  notBelow: "Diese Rolle steht nicht unter deiner höchsten Rolle, deshalb kannst du sie nicht ändern.",
  mayNotEdit: "Du darfst Rollen nicht bearbeiten.",
  notHeld: "Diese Berechtigung hast du selbst nicht.",
  notSelfAssignable: "Nicht möglich bei einer Rolle, die Mitglieder selbst wählen.",
  turnOffFirst: (permissions) => `Schalte zuerst diese Berechtigungen aus: ${permissions}.`,
  ofBot: "Gehört zu einem Bot",
  notBelowShort: "Nicht unter deiner höchsten Rolle",
  exceedsOwn: "Erlaubt mehr, als du selbst darfst",

  reorder: "Rollen ordnen",
  reorderNote:
    "Mitglieder können nur Rollen und Mitglieder unter ihrer höchsten Rolle verwalten. Zieh eine Rolle am Griff, oder wähle den Griff und drücke die Pfeiltaste nach oben oder unten.",
  alwaysLast: "Immer zuletzt",

  choose: "Rollen wählen",
  chooseNote: "Änderungen gelten sofort.",
};
