import type { Texts } from "..";

export const privacy: Texts["privacy"] = {
  title: "Privatsphäre",
  directMessages: "Wer dir Direktnachrichten senden darf",
  directMessagesHint:
    "Gilt auch für bestehende Gespräche, für Anrufe und für das Hinzufügen zu Gruppen. Wer in einer deiner Communitys gesperrt ist, muss mit dir befreundet sein oder eine andere Community mit dir teilen.",
  senders: { everyone: "Alle", communities: "Freunde und Community-Mitglieder", friends: "Nur Freunde" },
};
