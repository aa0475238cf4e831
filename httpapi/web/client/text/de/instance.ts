import type { Texts } from "..";
import { number } from "../format";

export const instance: Texts["instance"] = {
  imports: "Importe",
  title: "Dieser Server",
  overview: "Übersicht",
  users: "Leute",
  communities: "Communitys",
  sso: "Single Sign-on",
  invites: "Einladungen",
  storage: "Speicher",
  settings: "Einstellungen",

  name: "Name",
  show: "Anzeigen",
  since: "Seit",
  now: "Jetzt",
  never: "Noch nie",
  lastHere: "Zuletzt online",

  findUsers: "Leute finden",
  everybody: "Alle",
  owners: "Eigentümer",
  banned: "Gesperrt",
  nobody: "Niemand gefunden.",
  isOwner: "Eigentümer",
  isBanned: "Gesperrt",
  isDeleting: "Wird gelöscht",
  logsInAs: "Anmeldename",
  calls: "Anrufe",
  email: "E-Mail",
  makeOwner: {
    title: (name) => `${name} zum Eigentümer machen?`,
    note: "Eigentümer können jeden Kanal lesen, jede Einstellung ändern und andere Eigentümer entfernen, auch dich.",
    button: "Zum Eigentümer machen",
  },
  removeOwner: {
    title: (name) => `${name} als Eigentümer entfernen?`,
    note: "Das Konto behält nur die Rechte seiner Rollen. Nur ein Eigentümer kann das rückgängig machen.",
    button: "Eigentümer entfernen",
  },
  ownerNote: "Darf auf diesem Server alles.",
  roles: {
    INSTANCE_ADMIN: { name: "Betreibt den Server", hint: "Konten, Einladungen, Einstellungen und Speicher." },
    COMMUNITY_CREATOR: { name: "Gründet Communitys", hint: "Darf neue Communitys anlegen." },
    USER_MANAGER: {
      name: "Kümmert sich um Leute",
      hint: "Sieht alle Konten, erzeugt Links für neue Passwörter, sperrt Konten.",
    },
    INVITE_MANAGER: {
      name: "Lädt Leute ein",
      hint: "Darf Links zu diesem Server und in eigene Communitys erzeugen.",
    },
  },
  banNote: "Kann sich nicht anmelden und wird sofort abgemeldet.",
  forgotten: "Passwort vergessen",
  resetNote: "Mit einem Link lässt sich ein neues wählen.",
  makeLink: "Link erzeugen",
  resetLink: "Link für ein neues Passwort",
  resetUntil: (until) => `Er gilt einmal, bis ${until}. Er wird nur jetzt gezeigt.`,
  delete: "Konto löschen",
  deleteNote: "Geschriebenes bleibt, ohne Namen.",
  deleteUser: (name) => `${name} löschen?`,
  deleteUserNote: "Konto, Bilder und Anmeldungen werden endgültig gelöscht.",

  findCommunities: "Communitys finden",
  noCommunities: "Keine Community gefunden.",
  members: "Leute",
  channels: "Kanäle",
  deleteCommunity: (name) => `${name} löschen`,
  deleteCommunityNote: (members) =>
    `Alle Kanäle, Nachrichten und Dateien werden gelöscht, für ${members === 1 ? "das eine Mitglied" : `alle ${members} Mitglieder`}.`,

  invite: "Leute einladen",
  invitesNote: "Links, mit denen neue Leute hier ein Konto bekommen.",
  noInvites: "Es gibt noch keine Einladung.",
  inviteBy: (name) => `von ${name}`,
  used: (uses, most) =>
    uses === 0 ? "noch nicht benutzt" : most === null ? `${uses} Mal benutzt` : `${uses} von ${most} Mal benutzt`,
  until: (date) => `bis ${date}`,
  over: "gilt nicht mehr",
  copyInvite: (code) => `Link von ${code} kopieren`,
  deleteInvite: (code) => `Einladung ${code} löschen`,

  description: "Wofür dieser Server da ist",
  mode: "Wer ein Konto anlegen darf",
  modes: { OPEN: "Alle", INVITE_ONLY: "Wer eine Einladung hat", CLOSED: "Niemand" },
  modeHints: {
    OPEN: "Wer diese Adresse findet, kann beitreten.",
    INVITE_ONLY: "Unter Leute legst du fest, wer andere einladen darf.",
    CLOSED: "Auch mit einer Einladung nicht. Wer ein Konto hat, kann sich weiter anmelden.",
  },
  memberInvites: "Mitglieder können Leute ohne Konto einladen",
  memberInvitesHint: "Gilt für alle, die in eine Community einladen dürfen, für jeweils 20 Leute am Tag.",
  quota: "Platz für die Dateien jeder neuen Person",
  quotaHint: "Einzelnen kannst du unter Speicher mehr geben.",
  largest: "Größte Datei",
  forEver: "Für immer",
  keepMessages: "Nachrichten und ihre Dateien aufbewahren",
  keepMessagesHint:
    "Ältere werden gelöscht, in Communitys und Direktnachrichten, außer in Kanälen angehefteten. Von den Fristen von Server, Community und Kanal gilt die kürzeste.",
  keepFiles: "Dateien aufbewahren",
  withMessages: "So lange wie ihre Nachrichten",
  keepFilesHint:
    "Ältere Dateien werden gelöscht, ihre Nachrichten bleiben. Eine Community oder ein Kanal kann sie kürzer aufbewahren.",
  keepLogs: "Audit-Logs und Daten früherer Anmeldungen aufbewahren",
  keepLogsHint: "Eine Community kann ihr Audit-Log kürzer aufbewahren.",

  messages: "Nachrichten",
  running: "Rechner läuft seit",
  uptime: (seconds) => {
    const hours = Math.floor(seconds / 3600);
    if (hours >= 48) return `${Math.floor(hours / 24)} Tagen`;
    return hours >= 1 ? `${hours} Std.` : `${Math.floor(seconds / 60)} Min.`;
  },
  bannedCount: (n) => (n === 0 ? "niemand gesperrt" : `${n} gesperrt`),
  channelCount: (n) => (n === 1 ? "in 1 Kanal" : `in ${n} Kanälen`),
  memberCount: (n) => (n === 1 ? "1 Mitglied" : `${n} Mitglieder`),
  fileCount: (n) => (n === 1 ? "1 Datei" : `${n} Dateien`),
  free: (size) => `${size} frei`,
  machine: "Dieser Rechner",
  processor: "Prozessor",
  memory: "Arbeitsspeicher",
  disk: "Festplatte",
  viewDetails: "Details ansehen",
  lowDisk: "Der Speicherplatz des Servers wird knapp.",
  fullDisk: "Die Festplatte des Servers ist voll, deshalb werden Uploads abgelehnt.",
  lowDiskHint: (free, disk, reserve) =>
    `${free} frei in ${disk}. Bei ${reserve} stoppen Uploads, damit der Chat weiterläuft. Lösche Dateien oder schaffe mehr Platz.`,
  foreignStorage: "Der Dateispeicher gehört einer anderen Datenbank.",
  foreignStorageHint:
    "Dieser Server löscht dort keine Dateien. Für eine Testkopie ist das richtig. Wenn er den anderen Server ersetzt, führe aus:",
  pendingStorage: "Die Datenbank hat eine neue Adresse.",
  pendingStorageHint:
    "Dieser Server löscht erst wieder Dateien, wenn die alte Adresse den Speicher 30 Minuten lang nicht benutzt hat.",
  keptOrphans: (n) => `Die Datenbank kennt ${n === 1 ? "1 gespeicherte Datei" : `${n} gespeicherte Dateien`} nicht.`,
  keptOrphansHint:
    "Der Server behält solche Dateien, weil eine neuere oder andere Datenbank sie brauchen könnte. Wenn nicht, führe aus:",
  filesTitle: "Dateien",
  files: {
    USER_AVATAR: "Profilbilder",
    USER_BANNER: "Profilbanner",
    COMMUNITY_AVATAR: "Community-Bilder",
    GROUP_AVATAR: "Gruppenbilder",
    COMMUNITY_BANNER: "Community-Banner",
    MESSAGE_ATTACHMENT: "Anhänge",
    CUSTOM_EMOJI: "Emoji",
    SOUNDBOARD_SOUND: "Soundboard",
    REPLAY_CLIP: "Clips",
    MESSAGE_AVATAR: "Bilder von Webhooks und importierten Autoren",
    LINK_PREVIEW: "Linkvorschauen",
  },
  otherFiles: "Anderes",
  storageNote: (files, used, free) =>
    files
      ? `${number(files)} ${files === 1 ? "Datei belegt" : "Dateien belegen"} ${used}. ${free} sind frei.`
      : `Noch keine Dateien. ${free} sind frei.`,
  fullest: "Wer am meisten von seinem Platz belegt, steht oben.",
  usedOf: (used, quota) => `${used} von ${quota}`,
  changeQuota: (name) => `Platz für ${name}`,
  room: "Platz für Dateien",
  roomHint: "Ist es weniger als belegt, wird nichts gelöscht; neue Dateien werden abgelehnt.",
  icon: "App-Symbol",
  iconHint: "Für Startbildschirme und Browser-Tabs. Es ist öffentlich.",
};
