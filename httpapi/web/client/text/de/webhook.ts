import type { Texts } from "..";

export const webhook: Texts["webhook"] = {
  lead: "Ein Webhook ist eine geheime URL, über die andere Programme in diesen Kanal schreiben. Er funktioniert mit Programmen für Discord, Slack, GitHub und Mattermost.",
  none: "Noch keine Webhooks",
  create: "Webhook erstellen",
  created: (date) => `Erstellt am ${date}`,
  createdBy: (date, name) => `Erstellt am ${date} von ${name}`,
  edit: (name) => `${name} bearbeiten`,
  back: "Alle Webhooks",

  name: "Name des Webhooks",
  avatar: "Avatar",
  chooseAvatar: "Avatar auswählen",
  avatarHint: "PNG, JPEG, GIF oder WebP, bis zu 10 MB.",
  mentionsEveryone: "Erwähnen von @everyone, @here und allen Rollen erlauben",
  secret: "GitHub-Secret",
  secretHint: "Optional. Mit einem Secret nimmt dieser Webhook nur Ereignisse an, die GitHub damit signiert hat.",
  hasSecret: "Dieser Webhook nimmt nur Ereignisse an, die GitHub mit seinem Secret signiert hat.",
  removeSecret: "Secret entfernen",
  saved: "Webhook gespeichert",

  url: "Webhook-URL",
  format: "Format, das dein Programm sendet",
  urlHint: "Kopiere sie jetzt: Sie wird nicht wieder angezeigt. Wer sie hat, kann in diesen Kanal schreiben.",
  urlHidden: "Die URL wurde nur einmal angezeigt. Setze sie zurück, wenn sie verloren oder in fremden Händen ist.",
  reset: "URL zurücksetzen",
  resetTitle: "URL zurücksetzen?",
  resetNote: "Die bisherige URL funktioniert dann sofort nicht mehr. Du musst die neue in jedem Programm eintragen.",

  test: "Testnachricht senden",
  testMessage: "Das ist eine Testnachricht. Der Webhook funktioniert.",
  tested: "Testnachricht gesendet",

  deliveries: "Letzte Zustellungen",
  deliveriesHint: "Die letzten 50 aus den vergangenen 7 Tagen.",
  noDeliveries: "Noch keine Zustellungen",
  refresh: "Aktualisieren",
  formats: {
    DISCORD: "Discord",
    SLACK: "Slack",
    GITHUB: "GitHub",
    MATTERMOST: "Mattermost",
    BOT: "Discord-Bot",
    TEST: "Test",
  },
  delivered: "Zugestellt",
  skipped: "Übersprungen",
  failed: (status) => `Fehlgeschlagen (${status})`,

  delete: "Webhook löschen",
  deleteTitle: (name) => `${name} löschen?`,
  deleteNote:
    "Seine URL funktioniert dann nicht mehr. Seine Nachrichten bleiben. Das lässt sich nicht rückgängig machen.",
  botFormatHint:
    "Nur für einen Bot, den du mit rookery bot run startest. Jedes andere Tool würde diese URL an Discord senden.",
};
