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
  forwardTo: "Kanal oder Direktnachricht",
  searchDestinations: "Kanäle und Direktnachrichten suchen",
  noDestinations: "Keine Kanäle oder Direktnachrichten gefunden",
  forwardedTo: (name) => `An ${name} weitergeleitet`,
};
