import type { searching as english } from "../en/searching";

export const searching: typeof english = {
  searchHint: "Gib ein Wort ein, das jemand geschrieben hat. Filter grenzen es ein.",
  clear: "Text leeren",
  found: (n, all) => `${n}${all ? "" : "+"} ${n === 1 ? "Nachricht" : "Nachrichten"}`,
  searchedBackTo: (time) => `Zurück bis ${time} durchsucht`,
  searchOlder: "Ältere Nachrichten durchsuchen",
  busy: "Suche läuft …",
  noneYet: "Noch keine Treffer",
  noneTitle: (query) => `Nirgends „${query}“`,
  noneText: "Stimmt die Schreibweise? Oder nimm weniger Wörter.",
  noneFiltered: "Zu diesen Filtern passt nichts.",
  withoutFilters: "Ohne Filter suchen",
};
