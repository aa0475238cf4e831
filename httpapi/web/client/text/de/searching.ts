import type { searching as english } from "../en/searching";

export const searching: typeof english = {
  searchHint:
    "Durchsuche Nachrichten und Dateinamen. Wähle einen Filter oder tippe from:, in:, has:, before: oder after:.",
  unknown: {
    from: (name) => `Unklar, wer „${name}“ ist. Gib den ganzen Benutzernamen ein.`,
    in: (name) => `Unklar, welcher Kanal „${name}“ ist. Gib den ganzen Namen ein.`,
    has: () => "Verwende has: mit Datei, Bild, Video, Audio oder Dokument.",
    before: () => "Verwende before: mit einem Datum wie 14.3.2025, 2025-03 oder gestern.",
    after: () => "Verwende after: mit einem Datum wie 14.3.2025, 2025-03 oder gestern.",
  },
  clear: "Text leeren",
  found: (n, all) => `${n}${all ? "" : "+"} ${n === 1 ? "Nachricht" : "Nachrichten"}`,
  searchedBackTo: (time) => `Zurück bis ${time} durchsucht`,
  searchOlder: "Ältere Nachrichten durchsuchen",
  busy: "Suche läuft …",
  none: "Keine Treffer",
  noneYet: "Noch keine Treffer",
  noneTitle: (query) => `Nirgends „${query}“`,
  noneText: "Stimmt die Schreibweise? Oder nimm weniger Wörter.",
  noneFiltered: "Zu diesen Filtern passt nichts.",
  withoutFilters: "Ohne Filter suchen",
  removeFilter: "Diesen Filter entfernen",
  fromWhom: "Wer hat es geschrieben?",
  personName: "Name",
};
