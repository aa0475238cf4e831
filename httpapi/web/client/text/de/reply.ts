import type { Texts } from "..";

export const reply: Texts["reply"] = {
  replyingTo: (name) => `Antwort an ${name}`,
  cancel: "Antwort abbrechen",
  notify: (name) => `${name} benachrichtigen`,
  notifying: "Benachrichtigen",
  silent: "Stumm",
  originalDeleted: "Die ursprüngliche Nachricht wurde gelöscht",
  originalRemoved: "Die ursprüngliche Nachricht wurde entfernt",
  originalBlocked: "Blockierte Nachricht",
  attachment: "Anhang",
  forwardMessage: "Nachricht weiterleiten",
  shareTo: "Teilen mit",
  addToDraft: "Zum Entwurf hinzufügen",
  shareFailed: "Der geteilte Inhalt ist nicht angekommen. Teile höchstens 100 MB oder hänge die Dateien hier an.",
  forwardTo: "Kanal oder Direktnachricht",
  searchDestinations: "Kanäle und Direktnachrichten suchen",
  noDestinations: "Keine Kanäle oder Direktnachrichten gefunden",
  forwardedTo: (conversation) => `An ${conversation} weitergeleitet`,
};
