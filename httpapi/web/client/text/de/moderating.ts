import type { moderating as english } from "../en/moderating";

const messages = (count: number) => (count === 1 ? "1 Nachricht" : `${count} Nachrichten`);

export const moderating: typeof english = {
  selection: "Ausgewählte Nachrichten",
  select: (name, time) => `Nachricht von ${name} auswählen, ${time}`,
  selected: (count) => `${count} ausgewählt`,
  selectionFull: (limit) => `Du kannst bis zu ${limit} Nachrichten auswählen.`,
  deleteSelected: "Nachrichten löschen",
  deleteTitle: (count) => `${messages(count)} löschen?`,
  deleteNote:
    "Sie verschwinden für alle. Antworten in ihren Threads bleiben. Im Protokoll steht, wer sie gelöscht hat und warum.",

  removeEmoji: (emoji) => `Alle ${emoji} entfernen`,
  removeReactionOf: (name, emoji) => `${emoji} von ${name} entfernen`,
  removeAllReactions: "Alle Reaktionen entfernen",
  noReactions: "Keine Reaktionen",

  search: "Nach Name oder Grund suchen",
  noResults: "Keine Treffer",
  alreadyTimedOut: (name, until) => `${name} hat schon eine Auszeit bis ${until}.`,
  alreadyBanned: (name, until) => `${name} ist schon ${until ? `bis ${until}` : "dauerhaft"} gesperrt.`,
  keptReason: (reason) => `Die Sperre behält ihren Grund: ${reason}`,
  shortens: { timeout: "Damit verkürzt du die Auszeit.", ban: "Damit verkürzt du die Sperre." },
  shorten: { timeout: "Auszeit verkürzen", ban: "Sperre verkürzen" },
  mayNotShorten: "Verkürzen kann die Sperre nur, wer Sperren aufheben darf.",

  banByName: "Nach Benutzername sperren",
  banByNameHint: "Das geht auch bei Leuten, die gegangen sind oder nie Mitglied waren.",
  username: "Benutzername",
  findUser: "Person suchen",
  noSuchUser: "Niemand hat diesen Benutzernamen.",
  deleteHistory: "Letzte Nachrichten löschen",
  keepMessages: "Keine",
  messagesDeleted: (time) => ["Die letzten Nachrichten werden gelöscht", `Zeitraum: ${time}, in allen Kanälen`],

  mutes: "In Anrufen stummgeschaltet",
  noMutes: "Niemand ist stummgeschaltet.",
  unmute: "Wieder sprechen lassen",
  deafened: "Ton in Anrufen gesperrt",
  noDeafened: "Bei niemandem ist der Ton gesperrt.",
  undeafen: "Ton freigeben",
};
