import type { Texts } from "..";
import { number } from "../format";
import { moving } from "./moving";

export const imports: Texts["imports"] = {
  moving,
  lead: "Kopiert Communitys, Leute und Nachrichten von einem anderen Chat-Server. Niemand wird benachrichtigt.",
  from: "Woher",
  about: {
    slack:
      "Ein Eigentümer des Workspace findet den Export in dessen Einstellungen, unter Daten importieren/exportieren. Wähl die ZIP-Datei aus, die Slack dort erstellt.",
    mattermost:
      "Dieser Befehl erstellt den Export auf dem alten Server, und mmctl export download holt ihn. Wähl die ZIP-Datei aus.",
    discord:
      "Dieser Befehl von DiscordChatExporter schreibt deinen Discord-Server in den Ordner export. Nimm das Token eines Bots, nie das eines Nutzers. Pack den Ordner in eine ZIP-Datei, und wähl die Datei aus.",
    semaphore:
      "Dieser Server liest die Datenbank des alten und kopiert alles. Adressen und Passwörter bleiben, die Leute melden sich also an wie bisher. Der alte Server darf dabei laufen.",
  },
  command: "Befehl",
  communityName: "Name der neuen Community",
  communityNameHint: "Ohne Namen heißt sie wie der Workspace.",
  serverName: "Name des alten Servers",
  serverNameHint: "Nur wenn du mehrere Mattermost-Server importierst, um ihre Leute zu unterscheiden.",
  isPublic: "Alle Mitglieder können die Kanäle lesen",
  isPublicHint:
    "Der Export sagt nicht, wer sie lesen konnte. Sonst können es nur Eigentümer und wer in einem Kanal geschrieben oder reagiert hat.",

  semaphoreEffects: {
    owners:
      "Du bleibst Eigentümer dieses Servers, und seine Einstellungen bleiben, wie sie sind. Eigentümer des alten Servers sind hier gewöhnliche Leute.",
    usernames:
      "Namen, die es hier schon gibt, bekommen eine Nummer, etwa anna_2. Das gilt auch für dein eigenes altes Konto, wenn es so heißt wie dein neues.",
    repeat: "Wenn du noch einmal importierst, kommt nur dazu, was auf dem alten Server neu ist.",
  },
  databaseUrl: "URL der alten Datenbank",
  databaseUrlHint:
    "Sie steht auf dem alten Server in der Einstellung DATABASE_URL. Dieser Server muss die Adresse erreichen können. Er löscht die URL mit dem Passwort, wenn der Import endet.",
  refreshSecret: "Refresh-Secret des alten Servers (freiwillig)",
  refreshSecretHint:
    "Es steht auf dem alten Server in der Einstellung JWT_REFRESH_SECRET. Damit bleiben die Leute angemeldet, wenn dieser Server die alte Adresse übernimmt.",
  oldFiles:
    "Damit auch Bilder und Anhänge kopiert werden, pack den Ordner mit den hochgeladenen Dateien des alten Servers in eine ZIP-Datei.",
  withoutFiles: "Ohne Dateien weiter",

  choose: "Datei auswählen",
  orDrop: "oder hier ablegen",
  interruptions:
    "Das Hochladen geht weiter, während du auf anderen Seiten bist. Wenn du diesen Tab schließt, wähl dieselbe Datei innerhalb von 7 Tagen noch einmal aus: Dann geht es dort weiter, wo es aufgehört hat.",
  oneFile: "Wähl nur eine Datei aus.",
  noExport: "Das ist keine ZIP-Datei, also nicht der Export.",
  tooLarge: (size) => `Ein Export darf bis zu ${size} haben.`,
  tooMany: (n) =>
    n === 1
      ? "1 Import ist noch nicht fertig. Beende oder lösche ihn zuerst."
      : `${n} Importe sind noch nicht fertig. Beende oder lösche zuerst einen davon.`,

  all: "Deine Importe",
  states: {
    sending: "Wird hochgeladen",
    waiting: "Wartet",
    failed: "Hochladen gescheitert",
    UPLOADING: "Hochladen unterbrochen",
    CHECKING: "Wird geprüft",
    READY: "Bereit",
    IMPORTING: "Wird importiert",
    DONE: "Fertig",
    incomplete: "Unvollständig",
    FAILED: "Gescheitert",
  },
  uploaded: (sent, size) => `${sent} von ${size}`,
  left: (duration) => `noch etwa ${duration}`,
  paused: (percent) => `${percent} sind hochgeladen. Wähl dieselbe Datei noch einmal aus, damit es weitergeht.`,
  chooseAgain: "Datei noch einmal auswählen",
  otherFile: (size, date) => `Das ist eine andere Datei. Wähl die mit ${size}, geändert am ${date}.`,
  waits: "Das Hochladen geht von selbst weiter.",
  unreadable: "Der Browser kann die Datei nicht mehr lesen, weil sie geändert oder verschoben wurde.",
  refusedPart: (size) =>
    `Ein Proxy vor diesem Server lehnt Anfragen mit ${size} ab. Erlaube sie dort, und wähl die Datei noch einmal aus.`,

  phases: {
    COPYING: (percent: string) => `Der Server setzt die Teile der Datei zusammen: ${percent}`,
    CHECKING: (percent: string) => `Der Server zählt, was der Export enthält: ${percent}`,
    STRUCTURE: (percent: string) => `Der Server kopiert Rollen, Kanäle und Mitglieder: ${percent}`,
    FETCHING: (percent: string) => `Der Server holt die Nachrichten von Discord: ${percent}`,
    IMPORTING: (percent: string) => `Der Server kopiert Nachrichten und Dateien: ${percent}`,
    REACTIONS: (percent: string) => `Der Server holt die Reaktionen: ${percent}`,
    FILES: (percent: string) => `Der Server holt fehlende Dateien: ${percent}`,
  },
  queued: "Der Server beginnt bald, nach anderen Importen.",
  someMisplaced: (channels: string) =>
    `Importierte Nachrichten behalten ihre ursprüngliche Zeit, stehen aber unter neueren Nachrichten in: ${channels}`,
  misplaced: (n, channels: string) =>
    n === 1
      ? `1 Nachricht ist älter als Nachrichten, die schon hier sind. Sie behält ihre ursprüngliche Zeit, steht aber unter den neueren Nachrichten in: ${channels}`
      : `${number(n)} Nachrichten sind älter als Nachrichten, die schon hier sind. Sie behalten ihre ursprüngliche Zeit, stehen aber unter den neueren Nachrichten in: ${channels}`,
  damaged:
    "Die ZIP-Datei ist beschädigt, daher lässt sich nur ein Teil importieren. Importiere später die unbeschädigte Datei, um den Rest hinzuzufügen.",
  willBeLeftOut: "Wird ausgelassen",
  willBeRepaired: "Wird repariert",
  willBeMisplaced: "Wird nicht in zeitlicher Reihenfolge stehen",
  backUp: "Wird dieser Server schon benutzt, dann sichere ihn vorher.",
  start: "Importieren",
  mustWait: "Ein anderer Import läuft. Starte diesen danach.",

  result: "Ergebnis",
  kind: "Was",
  imported: "Importiert",
  known: "Schon hier",
  leftOut: "Ausgelassen",
  repaired: "Repariert",
  whyLeftOut: "Warum etwas ausgelassen wurde",
  whyRepaired: "Was repariert wurde",
  whyMisplaced: "Was nicht in zeitlicher Reihenfolge steht",
  empty: "Der Export ist leer.",
  claimHint: (usersPage) =>
    `Importierte Leute haben noch kein Konto. Öffne jemanden unter ${usersPage} und erzeuge dort einen Link: Wer ihn bekommt, übernimmt die Nachrichten dieser Person.`,
  reason: (kind, amount, reason) => `${kind}, ${number(amount)}: ${reason}`,
  oldPasswords:
    "Die Leute melden sich mit ihren alten Passwörtern an. Wessen Name sich geändert hat, steht unter dem, was repariert wurde.",

  delete: (file) => `Import von ${file} löschen`,
  deleteTitle: "Diesen Import löschen?",
  deleteNote: "Die hochgeladene Datei wird gelöscht. Was schon importiert ist, bleibt.",

  kinds: {
    "permissions of roles": "Berechtigungen von Rollen",
    "AutoMod rules": "AutoMod-Regeln",
    events: "Events",
    warnings: "Warnungen",
    features: "Funktionen",
    users: "Leute",
    communities: "Communitys",
    categories: "Kategorien",
    channels: "Kanäle",
    roles: "Rollen",
    "roles of users": "Rollen von Leuten",
    "members of communities": "Mitglieder von Communitys",
    "members of private channels": "Mitglieder privater Kanäle",
    "groups of users": "Gruppen von Leuten",
    "members of groups of users": "Mitglieder von Gruppen",
    "direct conversations": "Direktnachrichten",
    "members of direct conversations": "Leute in Direktnachrichten",
    messages: "Nachrichten",
    reactions: "Reaktionen",
    pins: "Angeheftetes",
    forums: "Foren",
    "time zones": "Zeitzonen",
    webhooks: "Webhooks",
    "soundboard sounds": "Soundboard-Sounds",
    files: "Dateien",
    attachments: "Anhänge",
    "custom emoji": "Eigene Emoji",
    "exported files": "Dateien des Exports",
    "lines of the export": "Zeilen des Exports",
    "settings of the instance": "Einstellungen des Servers",
    "settings of appearance": "Einstellungen des Aussehens",
    "settings of notifications": "Einstellungen der Benachrichtigungen",
    "settings of channels": "Einstellungen von Kanälen",
    "blocked users": "Blockierte Leute",
    friendships: "Freundschaften",
    bans: "Sperren",
    timeouts: "Auszeiten",
    "entries of moderation logs": "Einträge der Moderation",
    invites: "Einladungen",
    "uses of invites": "Benutzte Einladungen",
    "communities of invites": "Communitys von Einladungen",
    "subscribers of threads": "Abonnenten von Threads",
    "read receipts": "Lesebestätigungen",
    notifications: "Benachrichtigungen",
    clips: "Clips",
    logins: "Anmeldungen",
    "push subscriptions": "Push-Abonnements",
    recordings: "Aufnahmen",
    fields: "Felder",
    tables: "Tabellen",
    "rows of unknown tables": "Zeilen unbekannter Tabellen",
    "values of unknown columns": "Werte unbekannter Spalten",
    "permissions of channels": "Berechtigungen von Kanälen",
    "positions of roles": "Positionen von Rollen",
    "newer permissions of roles": "Neuere Berechtigungen von Rollen",
    "channels in categories": "Kanäle in Kategorien",
    "archived channels": "Archivierte Kanäle",
    topics: "Themen",
    nicknames: "Spitznamen",
    "permission schemes": "Berechtigungsschemata",
  },
};
