import type { Texts } from "..";

export const moving: Texts["imports"]["moving"] = {
  method: "Methode",
  bot: "Mit Bot",
  template: "Vorlage",
  file: "Exportdatei",
  lead: "Kopiert Rollen, Kanäle, Berechtigungen und Mitglieder, auf Wunsch auch den Verlauf. Auf Discord ändert sich nichts.",
  connectTitle: "1. Bot verbinden",
  connectNote:
    "Leg im Developer Portal von Discord eine Anwendung an. Schalte auf ihrer Seite „Bot“ Server Members Intent und Message Content Intent ein, und klick auf „Reset Token“.",
  token: "Bot-Token",
  tokenHint: "Wird verschlüsselt gespeichert und am Ende des Imports gelöscht. Gib nie das Token eines Nutzers ein.",
  connect: "Verbinden",
  checkAgain: "Erneut prüfen",
  connected: (name) => `Verbunden als ${name}.`,
  install: "Bot zu deinem Discord-Server hinzufügen",
  noGuild: "Der Bot ist noch auf keinem Discord-Server. Füg ihn hinzu und prüf erneut.",
  noMembers:
    "Server Members Intent ist aus, deshalb erscheinen Mitglieder erst, wenn sie ankommen. Schalte ihn ein und prüf erneut.",
  noContent:
    "Message Content Intent ist aus, deshalb lässt sich der Verlauf nicht importieren. Schalte ihn ein und prüf erneut.",
  noAdministrator:
    "Der Bot ist kein Administrator, deshalb lässt Discord Kanäle und Verläufe, die er nicht sieht, ohne Hinweis weg. Mach seine Rolle zum Administrator und prüf erneut.",
  importTitle: "2. Importieren",
  importNote:
    "Zuerst siehst du eine Vorschau. Sperr Discord am Tag des Umzugs, und importiere dann noch einmal, um Neues zu holen.",
  guild: "Discord-Server",
  history: "Nachrichtenverlauf importieren",
  historyHint:
    "Discords Bedingungen erlauben das Kopieren nicht eindeutig. Sag deinen Mitgliedern vorher Bescheid; sie können ihre Nachrichten löschen lassen.",
  reread: "Alte Nachrichten erneut lesen",
  rereadHint: "Übernimmt spätere Änderungen und Reaktionen, dauert aber viel länger.",
  reactions: "Reaktionen importieren",
  reactionsHint: "Sie dauern am längsten und kommen deshalb zuletzt. Auch ein späterer Import kann sie ergänzen.",
  removeDeleted: "Auf Discord gelöschte Nachrichten entfernen",
  removeDeletedHint: "Das lässt sich nicht rückgängig machen. Hier geschriebene Nachrichten und Antworten bleiben.",
  willRemove: "Importierte Nachrichten, die auf Discord gelöscht wurden, werden hier endgültig entfernt.",
  removable: (amount: string) =>
    `Auf Discord gelöschte Nachrichten, die noch hier sind: ${amount}. Um sie zu entfernen, lies alte Nachrichten mit „Auf Discord gelöschte Nachrichten entfernen“ erneut.`,
  removed: (amount: string) => `Entfernte Nachrichten, die auf Discord gelöscht wurden: ${amount}`,
  missing: (amount: string) =>
    `Dateien und Reaktionen, die Discord nicht geliefert hat: ${amount}. Importiere später erneut, um sie zu holen.`,
  overall: (percent: string) => `Insgesamt: ${percent}`,
  waiting: (duration: string) =>
    `Discord begrenzt die Anfragen oder ist nicht erreichbar. Der Import geht in etwa ${duration} weiter. Lösche ihn, um ihn abzubrechen.`,
  readable: "Mitglieder können die Nachrichten schon lesen.",
  preview: "Vorschau erstellen",
  changeOptions: "Optionen ändern",
  withHistory: "mit Verlauf",
  withoutHistory: "ohne Verlauf",
  review: {
    locked:
      "Die meisten Mitglieder können auf Discord nicht schreiben, und der erste Import übernimmt das. Falls du den Server gesperrt hast, entsperr ihn für einen Import, oder erlaube das Schreiben danach hier.",
    changed: "Auf Discord geänderte Berechtigungen",
    applied: "Übernommene Berechtigungen",
    notApplied: "Nicht übernommene Berechtigungen",
    accept: "Diese Änderungen übernehmen",
    acceptHint: "Lass das aus, wenn du Discord gesperrt hast. Sonst wird auch diese Community gesperrt.",
    importAnyway: "Zurückgehaltene Nachrichten importieren",
    withheld: (channels) =>
      `Neue Nachrichten in ${channels} werden zurückgehalten, weil sie hier mehr Mitglieder lesen könnten als auf Discord.`,
    kinds: { ORDER: "Neue Reihenfolge der Rollen", PRIVATE: "Wird privat", PUBLIC: "Ist nicht mehr privat" },
    ofRole: {
      allow: (permissions: string) => `Erhält: ${permissions}`,
      deny: (permissions: string) => `Verliert: ${permissions}`,
    },
    ofOverride: {
      allow: (permissions: string) => `Erlauben: ${permissions}`,
      deny: (permissions: string) => `Verbieten: ${permissions}`,
      inherit: (permissions: string) => `Erben: ${permissions}`,
    },
  },
  loginTitle: "3. Anmeldung mit Discord einrichten",
  loginNote: "Füg auf der Seite „OAuth2“ der Anwendung diese Weiterleitung hinzu, und kopier Client-ID und Secret.",
  loginOn: "Mitglieder können sich mit Discord anmelden.",
  turnOn: "Einschalten",
  linkTitle: "4. Link auf Discord posten",
  linkNote:
    "Jedes Mitglied kommt mit Namen, Rollen und Nachrichten an. Öffne den Link auch selbst, um deine zu übernehmen.",
  noLink: "Der Link erscheint hier nach Schritt 2 und 3.",
  closed:
    "Die Registrierung ist geschlossen, deshalb können Mitglieder keine Konten anlegen. Ändere das in den Einstellungen dieses Servers.",
  arrived: (arrived, total) => `Angekommen: ${arrived} von ${total}`,
  templateNote:
    "Legt eine neue Community mit Rollen, Kanälen und Berechtigungen an, aber ohne Mitglieder und Nachrichten. Den Link findest du in Discords Servereinstellungen unter „Servervorlage“.",
  templateLink: "Link zur Vorlage",
  afterImport: "Mitglieder bekommen ihr Konto, indem sie sich mit Discord anmelden.",
  deleteNote: "Der Import wird beendet und sein Token gelöscht. Was schon importiert ist, bleibt.",
};
