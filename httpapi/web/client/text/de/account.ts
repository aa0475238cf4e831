import type { Texts } from "..";

export const account: Texts["account"] = {
  settings: "Einstellungen",
  you: "Du",
  profile: "Profil",
  appearance: "Aussehen",
  notifications: "Benachrichtigungen",
  voice: "Ton und Bild",
  security: "Sicherheit",
  data: "Deine Daten",

  preview: "So sehen dich andere",
  changeAvatar: "Bild ändern",
  changeBanner: "Banner ändern",
  removeAvatar: "Bild entfernen",
  removeBanner: "Banner entfernen",
  displayName: "Anzeigename",
  displayNameHint: (name) => `So sehen dich andere. Du meldest dich weiter als ${name} an.`,
  status: "Status",
  statusExample: "Bis vier auf dem Wasser",
  bio: "Über dich",

  languageTitle: "Sprache und Region",
  language: "Sprache",
  languageHint: "Gilt für diesen Browser. Datum, Uhrzeit und Zahlen folgen der Region deines Browsers.",
  automatic: "Automatisch",
  theme: "Farben",
  themes: { system: "Wie dieses Gerät", light: "Hell", dark: "Dunkel" },
  reading: "Lesen",
  textSize: "Schriftgröße",
  textSizeHint: "Nur für Nachrichten. Menüs bleiben, wie sie sind.",
  spacing: "Abstände",
  comfortable: "Luftig",
  compact: "Eng",
  accent: "Farbe von Knöpfen und Links",
  accents: { blue: "Blau", teal: "Petrol", indigo: "Indigo", purple: "Violett", rose: "Rosa", slate: "Schiefer" },
  comfort: "Komfort",
  lessMotion: "Weniger Bewegung",
  lessMotionHint: "Nichts gleitet oder blendet über, und Emojis stehen still.",
  moreContrast: "Mehr Kontrast",
  moreContrastHint: "Kräftigere Linien und Schrift.",
  example: [
    { id: "ilse", name: "Ilse", time: "08:31", message: "Zwei Löffler auf der Sandbank, und die Flut kommt." },
    { id: "kofi", name: "Kofi", time: "08:34", message: "Bin unterwegs. Ist das kleine Boot frei?" },
  ],

  password: "Passwort",
  passwordNote: "Wenn du es änderst, werden alle anderen Geräte abgemeldet.",
  currentPassword: "Aktuelles Passwort",
  newPassword: "Neues Passwort",
  changePassword: "Passwort ändern",
  passwordChanged: "Dein Passwort ist geändert.",
  devices: "Wo du angemeldet bist",
  devicesNote: "Melde ab, was du nicht kennst, und ändere dann dein Passwort.",
  thisDevice: "Dieses Gerät",
  deviceName: (name) => name.replace(" on ", " auf "),
  licenses: "Open-Source-Lizenzen",
  logOut: "Abmelden",
  logOutOthers: "Alle anderen abmelden",

  // Password reset links and claim links
  linkEvents: "Links zum Zurücksetzen und Übernehmen",
  linkEventsNote:
    "Wer einen solchen Link hat, kommt in dein Konto. Wenn du keinen erwartet hast, sag es einem Eigentümer des Servers.",
  linkEvent: {
    RESET_CREATED: (creator) => `${creator} hat einen Link erstellt, der das Passwort dieses Kontos zurücksetzt.`,
    RESET_USED: (creator) => `Das Passwort dieses Kontos wurde mit einem Link von ${creator} zurückgesetzt.`,
    CLAIM_CREATED: (creator) => `${creator} hat einen Link zum Übernehmen importierter Nachrichten erstellt.`,
    CLAIM_USED: (creator) => `Dieses Konto hat mit einem Link von ${creator} importierte Nachrichten übernommen.`,
  },
  operator: "Serverbetreiber",
  linkNews: "Für dieses Konto wurde ein Link zum Zurücksetzen oder Übernehmen erstellt oder benutzt.",
  moreLinkEvents: (n) => (n === 1 ? "Es gibt 1 weiteres Ereignis." : `Es gibt ${n} weitere Ereignisse.`),
  reviewLinks: "Prüfen",
  dismissLinkNews: "Hinweis schließen",

  exportTitle: "Deine Daten mitnehmen",
  exportHint: "Deine Nachrichten, Dateien und Einstellungen als ZIP.",
  export: "Herunterladen",
  exporting: "Der Download beginnt gleich.",
  deleteTitle: "Dein Konto löschen",
  deleteHint: "Du wählst, ob deine Nachrichten bleiben, ohne deinen Namen.",
  delete: "Konto löschen",
  deleteWarning: "Dein Profil, deine Bilder und deine Anmeldungen werden endgültig gelöscht.",
  erase: "Auch alle Nachrichten löschen",
  eraseHint:
    "Mit ihren Dateien, aber ohne die Antworten anderer. Sie verschwinden in wenigen Minuten; 100.000 Nachrichten können eine Stunde dauern.",
  keepHint: "Geschriebenes bleibt, ohne Namen. Es lässt sich später nicht mehr finden und löschen.",
  deleteForever: "Endgültig löschen",

  // Authors of imported messages who have no account yet
  placeholderAbout: (name) =>
    `Die Nachrichten von ${name} wurden importiert. Als ${name} kann sich noch niemand anmelden.`,
  makeClaimLink: "Link zum Übernehmen der Nachrichten erzeugen",
  claimLink: (name) => `Link für ${name}`,
  claimUntil: (until) =>
    `Schick ihn nur dieser Person: Wer ihn öffnet, bekommt alle diese Nachrichten. Er gilt einmal, bis ${until}.`,
  claimTitle: (name) => `Bist du ${name}?`,
  claimLead: (name, where) =>
    `Was ${name} geschrieben hat, wurde importiert${where && `, nach ${where}`}. Mit diesem Link gehört es dir.`,
  claim: (name) => `Ja, ich bin ${name}`,
  claimOver: "Dieser Link gilt nicht mehr",
  claimOverHint: "Er ist abgelaufen oder benutzt. Bitte um einen neuen, oder melde dich an, wenn du ihn benutzt hast.",

  // Above and below their messages
  forwarded: (from) => (from ? `Weitergeleitet aus ${from}` : "Weitergeleitet"),
  sticker: (name) => (name ? `Sticker: ${name}` : "Sticker"),
};
