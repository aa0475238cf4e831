import type { Texts } from "..";

export const reasons: Texts["reasons"] = {
  // The server
  BOT_OFFLINE: "Dieser Bot ist offline. Versuche es später noch einmal.",
  COMMAND_NOT_FOUND: "Diesen Befehl gibt es hier nicht mehr.",
  COMPONENT_NOT_FOUND: "Diese Schaltfläche oder Auswahl funktioniert nicht mehr.",
  BACKUP_RUNNING: "Gerade läuft ein Backup. Versuch es danach noch einmal.",
  BACKUP_SETTING: "Die Einstellung --backup-to des Servers erlaubt das nicht.",
  DISK_FULL: "Die Festplatte des Servers ist voll. Versuch es später noch einmal, oder sag dem Betreiber Bescheid.",
  INTERACTION_NOT_FOUND: "Dieses Formular ist abgelaufen. Öffne es noch einmal, um es abzusenden.",
  NOT_CONFIRMED: "Die Änderung ist gespeichert, gilt aber vielleicht noch nicht überall. Versuch es noch einmal.",
  ORIGIN_NOT_ALLOWED: "Der Server nimmt von dieser Adresse keine Anfragen an. Sag dem Betreiber Bescheid.",
  SERVER_BUSY: "Der Server ist ausgelastet. Versuch es gleich noch einmal.",
  TOO_MANY_CONNECTIONS: "Es gibt zu viele Verbindungen. Schließe andere Tabs, oder versuch es später noch einmal.",

  // Single sign-on
  SSO_ACCOUNT_EXISTS:
    "Es gibt schon ein Konto mit deiner E-Mail-Adresse. Melde dich dort an und verknüpfe den Anbieter in den Einstellungen.",
  SSO_ALREADY_LINKED: "Eines der beiden Konten ist schon mit einem anderen verknüpft. Trenne es zuerst.",
  SSO_ATTEMPT_INVALID:
    "Dieser Versuch ist abgelaufen oder wurde in einem anderen Browser oder unter einer anderen Adresse begonnen. Versuch es noch einmal.",
  SSO_DENIED: "Die Anmeldung wurde abgebrochen oder vom Identitätsanbieter abgelehnt.",
  SSO_ISSUER_INVALID:
    "Gib eine URL ein, die mit https:// beginnt und keine Parameter hat. HTTP geht nur für localhost.",
  SSO_ISSUER_TAKEN: "Ein anderer Anbieter hat schon diese Issuer-URL.",
  DISCORD_CLAIMED:
    "Zu diesem Discord-Konto gibt es hier schon ein Konto. Melde dich an, um es zu nutzen oder zu löschen.",
  DISCORD_ERASED: "Dein importiertes Profil wurde gelöscht. Zum Beitreten brauchst du eine Einladung.",
  DISCORD_GUILD_UNKNOWN: "Der Bot ist nicht auf diesem Discord-Server.",
  DISCORD_INTENT_MISSING: "Schalte für den Bot Message Content Intent ein.",
  DISCORD_LOGIN_NEEDED:
    "Die Person kann sich mit Discord anmelden. Einen Link kann nur ein Eigentümer erstellen, und nur wenn keine Rolle oder Auszeit sie einschränkt.",
  DISCORD_NOT_MEMBER:
    "So können nur Mitglieder des Discord-Servers beitreten, die seine Regeln akzeptiert haben und nicht gesperrt sind.",
  DISCORD_TEMPLATE_INVALID: "Diese Vorlage gibt es nicht. Ihr Link beginnt mit discord.new.",
  DISCORD_TEMPLATE_UNUSABLE: "Diese Discord-Vorlage ist beschädigt oder zu groß.",
  DISCORD_TIMED_OUT: "Du kannst beitreten, wenn deine Auszeit vorbei ist.",
  DISCORD_TOKEN_INVALID: "Das ist kein gültiges Bot-Token.",
  DISCORD_UNREACHABLE: "Dieser Server erreicht Discord nicht.",
  SSO_LOGIN_NOT_FRESH:
    "Der Identitätsanbieter hat keine neue Anmeldung verlangt. Melde dich dort ab und versuch es noch einmal.",
  SSO_NOT_ALLOWED: "Dieses Konto hat keinen Zugang zu diesem Server. Wende dich an einen Admin.",
  SSO_NOT_LINKED:
    "Dieses Konto ist mit keinem auf diesem Server verknüpft. Melde dich anders an und verknüpfe es in den Einstellungen, oder bitte um eine Einladung.",
  SSO_OTHER_ACCOUNT: "Du hast beim Identitätsanbieter ein anderes Konto verwendet. Versuch es mit dem verknüpften.",
  SSO_PROVIDER_FAILED:
    "Der Identitätsanbieter ist nicht erreichbar oder falsch eingerichtet. Versuch es noch einmal, oder sag einem Admin Bescheid.",
  SSO_PROVIDER_NEEDED: "Solange Single Sign-on verlangt wird, muss mindestens ein Anbieter Anmeldungen erlauben.",
  SSO_PROVIDER_NOT_FOUND: "Dieser Identitätsanbieter ist nicht mehr verfügbar.",
  SSO_REQUIRED: "Dieser Server verlangt Single Sign-on. Nur Eigentümer können sich mit Passwort oder Passkey anmelden.",
  TOO_MANY_SSO_PROVIDERS: "Ein Server kann höchstens 20 Identitätsanbieter haben.",

  // Nodes
  DRAIN_INCOMPLETE:
    "Einige Clients oder Aktoren sind nicht rechtzeitig umgezogen. Sie ziehen um, wenn der Knoten stoppt.",
  LAST_NODE: "Kein anderer Knoten kann übernehmen. Starte zuerst einen weiteren.",
  STORAGE_NOT_SHARED: "Nicht jeder Knoten erreicht die Dateien des Servers. Gib allen Knoten denselben Speicher.",

  // Sessions and accounts
  ACCOUNT_BANNED: "Dieses Konto ist auf diesem Server gesperrt.",
  ACCOUNT_BEING_DELETED: "Dieses Konto wird schon gelöscht.",
  EMAIL_TAKEN: "Diese E-Mail-Adresse wird schon verwendet.",
  EMAIL_LINK_INVALID: "Dieser Link ist abgelaufen oder schon benutzt. Einen neuen bekommst du in den Einstellungen.",
  EMAIL_OTHER_ACCOUNT: "Dieser Link gehört zu einem anderen Konto. Melde dich ab und öffne ihn erneut.",
  EMAIL_SET_BY_FLAGS: "E-Mail ist in der Konfiguration des Servers festgelegt und lässt sich hier nicht ändern.",
  EMAIL_NOT_CONFIGURED: "Auf diesem Server ist E-Mail nicht eingerichtet.",
  TOO_MANY_EMAILS: "Es wurden zu viele E-Mails angefordert. Versuche es morgen noch einmal.",
  SECRET_UNREADABLE:
    "Der Server kann das Geheimnis nicht entschlüsseln. Nimm eine andere Methode oder frag die Admins.",
  EXPORT_RUNNING: "Deine Daten werden schon exportiert.",
  LAST_OWNER: "Du bist der letzte Eigentümer dieses Servers. Mach zuerst jemand anderen zum Eigentümer.",
  LINK_NEEDS_OWNER:
    "Diesen Link kann nur ein Eigentümer erstellen. Diese Person hat Unterhaltungen oder Rechte, die du nicht hast.",
  OWNER_REQUIRED: "Das kann nur ein Eigentümer dieses Servers.",
  PASSWORD_INCORRECT: "Das ist nicht dein aktuelles Passwort.",
  PASSWORD_TOO_LONG: "Dieses Passwort ist zu lang.",
  CHALLENGE_EXPIRED: "Dieser Versuch ist abgelaufen. Fang noch einmal an.",
  CODE_INCORRECT: "Dieser Code ist falsch oder wurde schon verwendet.",
  FACTOR_SETUP_REQUIRED:
    "Dieser Server verlangt von Moderatoren und Admins Zwei-Faktor-Authentifizierung. Richte sie in deinen Sicherheitseinstellungen ein.",
  LAST_LOGIN_METHOD: "Das ist deine einzige Anmeldemethode. Füge zuerst eine andere hinzu.",
  OWN_FACTOR_MISSING: "Richte die Zwei-Faktor-Authentifizierung zuerst für dein eigenes Konto ein.",
  PASSKEY_REFUSED: "Dieser Passkey konnte nicht bestätigt werden. Vielleicht wurde er aus deinem Konto entfernt.",
  REAUTHENTICATION_REQUIRED: "Bestätige deine Identität und versuch es noch einmal.",
  SECOND_FACTOR_REQUIRED: "Dieses Konto verwendet Zwei-Faktor-Authentifizierung.",
  TOO_MANY_CODES: "Zu viele falsche Codes. Versuch es später noch einmal oder verwende einen Backup-Code.",
  TOO_MANY_PASSKEYS: "Du hast die Höchstzahl an Passkeys erreicht. Entferne zuerst einen.",
  REGISTRATION_CLOSED: "Dieser Server nimmt gerade keine neuen Konten auf.",
  RESET_LINK_INVALID: "Dieser Link gilt nicht mehr. Bitte um einen neuen.",
  SETUP_DONE: "Dieser Server ist schon eingerichtet. Lade die Seite neu, um dich anzumelden.",
  TARGET_IS_OWNER: "Das geht nicht bei einem Eigentümer dieses Servers oder einer Community.",
  TARGET_IS_SELF: "Das geht nicht bei deinem eigenen Konto.",
  USERNAME_TAKEN: "Dieser Name ist vergeben.",
  USER_NOT_FOUND: "Dieses Konto gibt es nicht.",

  // Communities, channels and members
  ALREADY_MEMBER: "Diese Person ist schon Mitglied.",
  BANNED_FROM_COMMUNITY: "Du bist in dieser Community gesperrt.",
  CHANNEL_ARCHIVED: "Dieser Kanal ist archiviert und kann nur gelesen werden.",
  DENIED_IN_CHANNEL: "Dafür fehlt dir in diesem Kanal die Berechtigung.",
  LOCKS_OUT: "Nach dieser Änderung könntest du den Kanal nicht mehr sehen.",
  RULES_NOT_ACCEPTED: "Akzeptiere zuerst die Regeln der Community.",
  REMINDER_TIME_INVALID: "Wähle einen Zeitpunkt in der Zukunft, höchstens in einem Jahr.",
  TOO_MANY_SAVED_MESSAGES: "Du kannst bis zu 1.000 Nachrichten speichern. Entferne zuerst eine.",
  EVENT_NOT_FOUND: "Dieses Event wurde gelöscht, oder du hast keinen Zugriff darauf.",
  TOO_MANY_EVENTS: "Eine Community kann bis zu 100 anstehende Events haben.",
  EVENT_PLACE_INVALID: "Wähle einen Sprachkanal oder gib einen Ort ein.",
  EVENT_NEEDS_END: "Ein Event an einem Ort braucht ein Ende.",
  EVENT_IN_PAST: "Wähle einen Zeitpunkt in der Zukunft.",
  EVENT_STATUS_INVALID: "Diese Änderung ist nicht möglich, weil das Event schon begonnen hat oder vorbei ist.",
  OCCURRENCE_NOT_FOUND: "Dieser Termin ist vorbei oder steht nicht mehr im Zeitplan.",
  TOO_MANY_EXCEPTIONS: "Ein Event kann bis zu 50 verschobene oder ausgelassene Termine haben.",
  NONEXISTENT_TIME:
    "Beginn oder Ende fällt in die Stunde, die bei der Zeitumstellung übersprungen wird. Wähle eine andere Uhrzeit.",
  END_BEFORE_START: "Das Ende muss nach dem Beginn liegen.",
  INVALID_SCHEDULE: "Dieser Zeitplan ist ungültig. Prüfe Datum, Zeitzone und Wiederholung.",
  AUTOMOD_BLOCKED: (explanation) => `Von AutoMod blockiert: ${explanation}`,
  autoModCauses: {
    WORDS: "Das enthält Wörter, die diese Community nicht erlaubt.",
    LINKS: "Das enthält einen Link, den diese Community nicht erlaubt.",
    INVITES: "Diese Community erlaubt keine Einladungslinks.",
    MENTIONS: "Das enthält zu viele Erwähnungen.",
    REPEATS: "Das hast du gerade schon in anderen Kanälen gesendet.",
    NEW_ACCOUNTS: "Dein Konto ist zu neu, um hier Nachrichten zu senden.",
    LENGTH: "Das ist zu lang für die Prüfung. Sende es in kürzeren Teilen.",
  },
  TOO_MANY_AUTOMOD_RULES: "Eine Community kann bis zu 20 AutoMod-Regeln haben.",
  HIDES_FROM_HIGHER_ROLE:
    "Das würde einen Kanal vor einem Mitglied mit höherer Rolle verbergen. Lass ihm den Zugriff oder bitte es um die Änderung.",
  INVITES_PAUSED: "Diese Community hat Einladungen pausiert. Behalte deinen Link und versuche es später noch einmal.",
  MEMBER_HELD: "Neue Mitglieder müssen gerade warten. Vorerst kannst du nur lesen.",
  MEMBER_UNVERIFIED: "Bis zum Ende der Wartezeit kannst du in dieser Community nur lesen.",
  DM_WHILE_HELD: "Mitgliedern dieser Community kannst du erst nach deiner Wartezeit schreiben.",
  UPGRADE_IN_PROGRESS: "Der Server wird gerade aktualisiert. Versuche es danach noch einmal.",
  CHANNEL_HIDDEN:
    "Das würde den Zugriff auf einen Kanal ändern, der vor dir verborgen ist. Frag ein Mitglied mit der höchsten Rolle.",
  CHANNEL_NAME_TAKEN:
    "So heißt schon ein anderer Kanal, vielleicht im Archiv. Wähle einen anderen Namen oder eine andere Kategorie.",
  CHANNEL_NOT_PRIVATE: "Das geht nur in privaten Kanälen.",
  COMMUNITY_NAME_TAKEN: "So heißt schon eine andere Community.",
  INVITE_DISABLED: "Diese Einladung wurde deaktiviert. Bitte um eine neue.",
  INVITE_EXHAUSTED: "Diese Einladung ist aufgebraucht. Bitte um eine neue.",
  INVITE_EXPIRED: "Diese Einladung ist abgelaufen. Bitte um eine neue.",
  INVITE_LIMIT_REACHED:
    "Heute haben sich zu viele mit Einladungen von Mitgliedern registriert. Versuch es morgen wieder oder bitte den Eigentümer des Servers um eine Einladung.",
  INVITE_NOT_FOUND: "Diese Einladung gilt nicht mehr. Bitte um eine neue.",
  MEMBERSHIP_REQUIRED: "Das können nur Mitglieder.",
  MEMBER_NOT_FOUND: "Diese Person ist kein Mitglied.",
  RETENTION_NOT_ALLOWED: "Die Aufbewahrungsdauer ändert nur, wer den Kanal oder die Community löschen darf.",
  TOO_MANY_CATEGORIES: "Diese Community hat schon 100 Kategorien. Mehr sind nicht möglich.",
  TOO_MANY_CHANNELS: "Diese Community kann keine weiteren Kanäle haben.",

  // Roles and moderation
  ADMIN_PERMISSION_REQUIRED: "Die Admin-Rolle muss das Recht behalten, Rollen zu ändern.",
  DEFAULT_ROLE: "Standardrollen lassen sich nicht umbenennen oder löschen.",
  COMMUNITY_OWNER: "Der Eigentümer muss Admin bleiben. Übertrage die Community zuerst in ihren Einstellungen.",
  COMMUNITY_OWNER_ONLY: "Das kann nur der Eigentümer der Community.",
  CANNOT_OWN_COMMUNITY: "Eigentümer kann nur eine Person sein, die sich anmelden kann und die Regeln akzeptiert hat.",
  NOT_IN_TRASH: "Das wurde schon wiederhergestellt oder endgültig gelöscht.",
  LAST_ADMIN:
    "Eine Community muss einen Admin behalten. Mach zuerst ein anderes Mitglied zum Admin, oder lösche die Community.",
  lastAdminOf: (communities: string) =>
    `Dieses Konto ist der letzte Admin von ${communities}. Mach zuerst ein anderes Mitglied zum Admin, oder lösche die Community.`,
  BAN_IS_LONGER: "Diese Person ist schon länger gesperrt. Verkürzen kann die Sperre nur, wer Sperren aufheben darf.",
  NOT_BANNED: "Diese Person ist nicht gesperrt.",
  REPORT_NOT_FOUND: "Die Meldung ist schon geschlossen oder ihre Nachricht wurde gelöscht.",
  TOO_MANY_REPORTS: "Du hast zu viele Meldungen gesendet. Versuche es später noch einmal.",
  NO_REVIEWER:
    "Die Meldung wurde nicht gesendet, weil sie auf diesem Server niemand sonst prüfen kann. Du kannst die Person blockieren.",
  NOTE_NOT_FOUND: "Die Notiz wurde schon gelöscht.",
  TOO_MANY_NOTES: "Zu dieser Person gibt es zu viele Notizen. Lösche zuerst einige.",
  NOT_TIMED_OUT: "Dieses Mitglied hat keine Auszeit.",
  OUTRANKED: "Das geht nicht: Es betrifft ein Mitglied oder eine Rolle, die nicht unter deiner höchsten Rolle steht.",
  PERMISSION_NOT_FOR_SERVER: "Einige dieser Rechte gibt es für Rollen des Servers nicht.",
  PERMISSION_NOT_HELD: "Du kannst keine Rechte vergeben, die du selbst nicht hast.",
  ROLE_ALREADY_ASSIGNED: "Diese Person hat die Rolle schon.",
  ROLE_IN_USE: "Diese Rolle ist noch vergeben. Nimm sie zuerst allen ab.",
  ROLE_NAME_RESERVED: "Dieser Rollenname ist reserviert.",
  ROLE_NAME_TAKEN: "So heißt schon eine andere Rolle.",
  ROLE_NOT_BELOW: "Du kannst nur Rollen verwalten, die unter deiner höchsten Rolle stehen.",
  ROLE_NOT_SELF_ASSIGNABLE: "Diese Rolle können Mitglieder nicht selbst wählen.",
  SELF_ASSIGNABLE_ROLE_MODERATES: "Eine Rolle, die Mitglieder selbst wählen, darf keine Moderationsrechte haben.",
  ROLE_NOT_ASSIGNED: "Diese Person hat die Rolle nicht.",
  TOO_MANY_ASSIGNED_ROLES: "Dieses Mitglied kann keine weiteren Rollen haben.",
  BOT_NOT_FOUND: "Diesen Bot gibt es nicht, oder nur sein Besitzer kann ihn hinzufügen.",
  MANAGED_ROLE: "Diese Rolle gehört zu einem Bot. Sie wird gelöscht, wenn du den Bot entfernst.",
  TARGET_IS_BOT: "Das geht mit einem Bot nicht.",
  TOO_MANY_BOTS: "Du kannst keine weiteren Bots haben. Lösche zuerst einen.",
  TOO_MANY_BOTS_IN_COMMUNITY: "Diese Community kann keine weiteren Bots haben.",
  TOO_MANY_ROLES: "Diese Community kann keine weiteren Rollen haben.",

  // Custom emoji
  EMOJI_NAME_TAKEN: "So heißt schon ein anderes Emoji.",
  EMOJI_NOT_FOUND: "Dieses Emoji wurde gelöscht oder gehört zu einer anderen Community.",
  TOO_MANY_EMOJI: "Diese Community hat schon 2.000 Emojis. Mehr sind nicht möglich.",

  // Soundboard
  SOUND_NAME_TAKEN: "So heißt schon ein anderer Sound.",
  SOUND_NOT_FOUND: "Dieser Sound wurde gelöscht.",
  SOUND_TOO_LONG: "Ein Sound darf höchstens 30 Sekunden lang sein.",
  TOO_MANY_SOUNDS: "Diese Community hat schon 500 Sounds. Mehr sind nicht möglich.",
  TOO_MANY_WEBHOOKS: "Dieser Kanal hat schon 100 Webhooks. Mehr sind nicht möglich.",
  WEBHOOK_NOT_FOUND: "Dieser Webhook wurde gelöscht.",

  // Mention groups
  ALIAS_GROUP_FULL: "Diese Gruppe ist voll.",
  ALIAS_GROUP_NAME_TAKEN: "So heißt schon eine andere Gruppe.",
  TOO_MANY_ALIAS_GROUPS: "Diese Community kann keine weiteren Gruppen haben.",

  // Messages
  ALREADY_PINNED: "Diese Nachricht ist schon angeheftet.",
  ATTACHMENT_NOT_FOUND: "Eine angehängte Datei gibt es nicht mehr.",
  FORWARD_NOT_EDITABLE: "Eine weitergeleitete Nachricht kann nicht bearbeitet werden.",
  MESSAGE_DELETED: "Diese Nachricht wurde gelöscht.",
  NOT_FORUM: "Dieser Kanal ist kein Forum.",
  NOT_PUBLISHABLE: "Nur Foren und Ankündigungskanäle, die jedes Mitglied lesen kann, lassen sich veröffentlichen.",
  PUBLISHING_OFF:
    "Das Veröffentlichen muss in den Servereinstellungen erlaubt sein. Starte den Server dafür mit --public-url.",
  TAG_MODERATED: "Diesen Tag kann nur die Moderation hinzufügen oder entfernen.",
  TAG_NOT_FOUND: "Diesen Tag gibt es nicht mehr.",
  TAG_REQUIRED: "Wähle mindestens einen Tag.",
  THREAD_LOCKED: "Dieser Thread ist gesperrt.",
  NESTED_THREAD: "In einem Thread kannst du keinen weiteren beginnen.",
  NOT_FORWARDABLE: "Diese Nachricht kann nicht weitergeleitet werden.",
  NOT_PINNED: "Diese Nachricht ist nicht angeheftet.",
  POLL_ENDED: "Diese Umfrage ist beendet.",
  POLL_NOT_EDITABLE: "Eine Umfrage kann nicht bearbeitet werden.",
  QUOTE_NOT_FOUND: "Die Nachricht, auf die du antwortest, wurde gelöscht.",
  SEARCH_TOO_SLOW: "Die Suche hat zu lange gedauert. Grenze sie mit Wörtern oder Filtern ein.",
  TOO_MANY_ATTACHMENTS: "Diese Nachricht kann keine weiteren Dateien haben.",
  TOO_MANY_INVITES: "Du hast zu viele Einladungen in diese Community. Lösche erst einige.",
  TOO_MANY_REACTIONS: "Diese Nachricht kann keine weiteren verschiedenen Reaktionen haben.",

  // Direct messages and friends
  ALREADY_FRIENDS: "Ihr seid schon befreundet.",
  DM_GROUP_FULL: "So viele Mitglieder kann eine Gruppe nicht haben.",
  DM_NOT_ACCEPTED: "Diese Person nimmt von dir keine Direktnachrichten an. Sende ihr eine Freundschaftsanfrage.",
  DM_OWN_PRIVACY: "Deine Einstellungen zur Privatsphäre erlauben keine Direktnachrichten mit dieser Person.",
  FRIEND_REQUEST_NOT_ALLOWED: "Dieser Person kannst du keine Anfrage senden.",
  FRIEND_REQUEST_NOT_FOUND: "Diese Anfrage ist nicht mehr offen.",
  FRIEND_REQUEST_SENT: "Du hast schon eine Anfrage gesendet.",
  GROUP_DM_REQUIRED: "Das geht nur in Gruppen.",
  NOT_FRIENDS: "Ihr seid nicht befreundet.",
  NOT_POSSIBLE_IN_DM: "Das geht in Direktnachrichten nicht.",
  TOO_MANY_DMS: "Du kannst keine weiteren Unterhaltungen haben. Verlasse zuerst eine Gruppe.",

  // Notifications
  PUSH_NOT_CONFIGURED: "Push-Benachrichtigungen sind auf diesem Server nicht eingerichtet.",

  // Files
  FILE_IN_USE: "Eine Community, eine Gruppe, ein Emoji oder ein Sound verwendet diese Datei noch.",
  GIF_QUOTA_EXCEEDED:
    "Dieser Server hat sein Kontingent beim GIF-Anbieter aufgebraucht. Versuch es später noch einmal.",
  FILE_TOO_LARGE: "Diese Datei ist zu groß.",
  fileOverLimit: (size) => `Diese Datei ist zu groß. Erlaubt sind ${size}.`,
  FILE_TYPE_NOT_ALLOWED: "Dieser Dateityp ist hier nicht erlaubt.",
  mimeTypeNotAllowed: (mimeType: string) => `Dieser Server nimmt keine Dateien vom Typ ${mimeType}.`,
  IMAGE_DAMAGED: "Dieses Bild ist beschädigt oder ungewöhnlich aufgebaut. Hänge es als ZIP-Datei an.",
  IMAGE_TOO_LARGE: "Dieses Bild hat zu viele Pixel. Verkleinere es und versuch es noch einmal.",
  STORAGE_QUOTA_EXCEEDED: "Für diese Datei reicht dein Speicherplatz nicht.",
  TOO_MANY_UPLOADS: "Du hast zu viele unfertige Uploads. Entferne einige, oder versuche es morgen noch einmal.",

  // Calls, replays and clips
  CALLS_NOT_CONFIGURED: "Anrufe sind auf diesem Server nicht eingerichtet.",
  CLIP_NOT_CONFIRMED: "Der Clip ist gespeichert, wurde aber vielleicht nicht gesendet. Sieh in der Unterhaltung nach.",
  CODEC_UNSUPPORTED: "Der Server kann dieses Videoformat nicht aufzeichnen. Nimm einen Browser, der H.264 sendet.",
  NOT_IN_CALL: "Du bist nicht in diesem Anruf.",
  NOT_VOICE_CHANNEL: "Das ist kein Sprachkanal.",
  PARTICIPANT_NOT_FOUND: "Diese Person ist nicht mehr im Anruf.",
  NOT_IN_AUDIENCE: "Das geht nur für Mitglieder im Publikum.",
  CHANNEL_FULL: "Dieser Sprachkanal ist voll. Versuche es erneut, wenn jemand geht.",
  MEMBER_CANNOT_JOIN: "Dieses Mitglied darf dem Kanal nicht beitreten.",
  REPLAY_BUSY: "Ein anderer Teil deiner Aufzeichnung wird gerade verarbeitet. Versuch es gleich noch einmal.",
  REPLAY_EMPTY: "Es ist noch nichts aufgezeichnet. Versuch es gleich noch einmal.",
  REPLAY_NOT_FOUND: "Es läuft keine Aufzeichnung. Teile deinen Bildschirm und beginne eine.",
  REPLAY_RANGE_INVALID: "Dieser Teil der Aufzeichnung ist nicht verfügbar. Wähle einen anderen.",
  REPLAY_START_FAILED: "Die Aufzeichnung ließ sich nicht beginnen.",
  REPLAY_STOP_FAILED: "Die Aufzeichnung ließ sich nicht beenden.",
  TOO_MANY_REPLAYS: "Der Server zeichnet gerade zu viel auf. Versuch es später noch einmal.",

  // Imports
  CLAIM_LINK_INVALID: "Dieser Link gilt nicht mehr. Bitte um einen neuen.",
  IMPORT_COMPLETE: "Dieser Import ist schon abgeschlossen.",
  IMPORT_RUNNING: "Es läuft gerade ein Import. Warte, bis er fertig ist.",
  IMPORT_SOURCE_INVALID: "Das ist keine Datenbank von Semaphore Chat.",
  IMPORT_SOURCE_UNREACHABLE: (address: string) => `Unter ${address} antwortet kein Postgres. Prüfe Host und Port.`,
  IMPORT_SOURCE_UNREADABLE: (diagnosis: string) => `Die Datenbank ließ sich nicht lesen. Postgres meldet: ${diagnosis}`,
  IMPORT_UPLOAD_INCOMPLETE: "Die Datei ist noch nicht ganz hochgeladen.",
  IMPORT_URL_INVALID:
    "Gib eine URL wie postgres://name:passwort@localhost:5432/semaphore ein. Schreib Sonderzeichen im Passwort kodiert, etwa %40 für @.",
  IMPORT_URL_REQUIRED: "Der Server hat die URL der alten Datenbank nicht mehr. Gib sie noch einmal ein.",
  MERGE_RUNNING:
    "Diesem Konto werden gerade importierte Nachrichten zugeordnet. Versuch es in ein paar Minuten noch einmal.",
  NOT_PLACEHOLDER: "Die Nachrichten dieser Person sind schon übernommen.",
  TARGET_IS_PLACEHOLDER: "Diese Person hat hier noch kein Konto.",
  TOO_MANY_IMPORTS: "Es gibt zu viele offene Importe. Schließe zuerst einen ab, oder lösche ihn.",
};
