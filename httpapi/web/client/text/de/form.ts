import type { Texts } from "..";

export const form: Texts["form"] = {
  required: "Das fehlt noch.",
  tooShort: (n) => `Nimm mindestens ${n} Zeichen.`,
  tooLong: (n) => `Nimm höchstens ${n} Zeichen.`,
  email: "Das ist keine E-Mail-Adresse.",
  number: "Hier muss eine Zahl stehen.",
  wholeNumber: "Hier muss eine ganze Zahl stehen.",
  invisible: "Entferne Steuerzeichen und unsichtbare Zeichen.",
  invalid: "Dieser Wert ist nicht gültig.",
  atLeast: (minimum) => `Mindestens ${minimum}.`,
  atMost: (maximum) => `Höchstens ${maximum}.`,
  localLink:
    "Dieser Link funktioniert nur auf diesem Computer. Öffne Rookery zum Teilen unter einer Adresse, die andere erreichen.",
  copiedLocalLink:
    "Kopiert. Dieser Link funktioniert nur auf diesem Computer. Öffne Rookery zum Teilen unter einer Adresse, die andere erreichen.",
  showPassword: "Passwort zeigen",
  saved: "Gespeichert",
  noPicture: "Das ist kein Bild, das hier gezeigt werden kann.",
  section: "Der Ausschnitt, der genommen wird. Verschiebe ihn mit der Maus oder den Pfeiltasten.",
  zoom: "Größe",
  usePicture: "Dieses Bild nehmen",

  chooseIcon: "Bild auswählen",
  chooseBanner: "Banner auswählen",
  chooseCover: "Titelbild auswählen",
  removePicture: "Entfernen",
  changes: (n) => (n === 1 ? "1 Änderung" : `${n} Änderungen`),
  saveFirst: "Speichere oder verwirf erst deine Änderungen.",
  undo: "Verwerfen",
  typeName: (name) => `Tippe zur Bestätigung ${name}`,
  discardChanges: "Änderungen verwerfen?",
  keepEditing: "Weiter bearbeiten",
  discard: "Verwerfen",
  discardNote: "Deine Eingabe ist nicht gespeichert.",
};
