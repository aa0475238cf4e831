import type { Texts } from "..";
import { number } from "../format";

export const emoji: Texts["emoji"] = {
  lead: "Alle Mitglieder können diese Emojis in den Nachrichten und Reaktionen dieser Community verwenden.",
  choose: "Emojis hochladen",
  orDrop: "oder Bilder hierher ziehen",
  hint: "Jedes Emoji heißt wie seine Datei. Unbewegte Bilder werden automatisch verkleinert. Animierte GIF-, PNG- und WebP-Dateien dürfen bis zu 256 KB groß sein.",

  uploading: (position, total) => `${position} von ${total} wird hochgeladen…`,
  added: (count) => (count === 1 ? "1 Emoji hinzugefügt." : `${count} Emojis hinzugefügt.`),
  skipped: (count) => (count === 1 ? "1 Datei übersprungen." : `${count} Dateien übersprungen.`),
  problems: {
    noPicture: "Diese Datei lässt sich nicht als Bild lesen. Nimm PNG, JPEG, GIF oder WebP.",
    tooLarge: "Diese Datei ist größer als 50 MB.",
    animationTooLarge: "Diese Animation ist zu groß. Verkleinere sie auf 256 KB und 1.024 Pixel pro Seite.",
  },
  duplicate: (emoji) => `Es gibt schon ein Emoji namens ${emoji}.`,
  full: "Diese Community kann keine weiteren Emojis haben. Lösche zuerst einige.",
  keepBoth: "Beide behalten",
  retry: "Erneut versuchen",

  count: (used, count) => `${number(used)} von ${number(count)} Emojis`,
  none: "Noch keine eigenen Emojis. Lade ein paar Bilder hoch.",
  search: "Emojis suchen",
  noneFound: "Keine Emojis gefunden.",
  addedBy: (name) => `Hinzugefügt von ${name}`,

  rename: (emoji) => `${emoji} umbenennen`,
  renameButton: "Emoji umbenennen",
  name: "Name des Emojis",
  nameHint: "Verwende 2 bis 32 Buchstaben (a bis z), Ziffern oder Unterstriche.",
  delete: (emoji) => `${emoji} löschen`,
  deleteTitle: (emoji) => `${emoji} löschen?`,
  deleteNote:
    "Nachrichten zeigen dann seinen Namen, Reaktionen einen leeren Kreis. Das lässt sich nicht rückgängig machen.",
  deleteButton: "Emoji löschen",
  findEmoji: "Emoji suchen",
  foundEmoji: "Gefunden",
  noEmoji: "Zu diesem Wort gibt es kein Emoji.",
  recentEmoji: "Zuletzt benutzt",
  skinTone: "Hautfarbe",
  groups: {
    smileys: "Gesichter",
    people: "Menschen",
    nature: "Natur",
    food: "Essen",
    travel: "Reisen",
    activities: "Aktivitäten",
    objects: "Dinge",
    symbols: "Symbole",
    flags: "Flaggen",
  },
};
