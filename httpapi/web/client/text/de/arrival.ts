import type { Texts } from "..";

export const arrival: Texts["arrival"] = {
  moved: "Von Discord hierher umgezogen",
  lead: "Melde dich mit Discord an, um Namen, Rollen und Nachrichten zu behalten.",
  linkLead: "Verknüpfe Discord, um deine Rollen und Nachrichten in dieses Konto zu holen.",
  notAdmitted:
    "Discord ist verknüpft, aber du bist hier kein Mitglied. Wenn ein neuer Versuch nicht hilft, bitte um eine Einladung.",
  notJoining: "Du kommst nicht mit?",
  erase: "Meine Nachrichten löschen",
  eraseTitle: "Meine Nachrichten löschen?",
  eraseNote:
    "Nach der Bestätigung mit Discord werden dein importiertes Profil und deine Nachrichten endgültig von diesem Server gelöscht. Um später beizutreten, brauchst du eine Einladung.",
  erased: "Deine Nachrichten sind in wenigen Minuten gelöscht",
  secureTitle: "Passwort oder Passkey hinzufügen",
  secureLead:
    "Sonst verlierst du den Zugang, wenn dieser Server Discord nicht mehr nutzt. Ein Passkey schaltet auch die Zwei-Faktor-Authentifizierung ein.",
};
