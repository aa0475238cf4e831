package email

import "github.com/rookery-chat/rookery/persistence"

var german = catalog{
	timeLayout:   "2.1.2006 um 15:04 MST",
	noticeButton: "Sicherheitseinstellungen prüfen",
	noticeAdvice: "Das war am {time}. Wenn du das nicht warst, ändere sofort dein Passwort. Wenn du dich nicht anmelden kannst, frag die Admins.",
	mentions:     [2]string{"Erwähnung", "Erwähnungen"},
	messages:     [2]string{"Nachricht", "Nachrichten"},
	replies:      [2]string{"Antwort", "Antworten"},
	groupWith:    "Gruppe mit",
	post:         "Beitrag",
	thread:       "Thread",
	unsubscribe:  "Abbestellen",
	texts: map[persistence.EmailKind]wording{
		persistence.EmailSummary: {
			subject: "Du hast ungelesene Nachrichten",
			body:    "Das hast du auf {server} verpasst:",
			button:  "Eingang öffnen",
			advice:  "Du hast diese Zusammenfassung in den Einstellungen deines Kontos {user} bestellt. Sie kommt höchstens einmal am Tag.",
		},
		persistence.EmailConfirmation: {
			subject: "Bestätige deine E-Mail-Adresse",
			body:    "Bestätige diese Adresse für das Konto {user} auf {server}. Dann kannst du damit dein Passwort zurücksetzen und bekommst Sicherheitshinweise.",
			button:  "Adresse bestätigen",
			advice:  "Der Link gilt 24 Stunden. Wenn das nicht dein Konto ist, ignoriere diese E-Mail.",
		},
		persistence.EmailCommunityDeleted: {
			subject: "Eine Community wurde gelöscht",
			body: "Jemand hat „{detail}“ auf {server} gelöscht. " +
				"Für begrenzte Zeit kannst du sie unter „Community hinzufügen“ wiederherstellen.",
			button: "Chat öffnen",
			advice: "Du bekommst diese Warnung, weil der Server oder die Community deinem Konto {user} gehört.",
		},
		persistence.EmailPasswordReset: {
			subject: "Setze dein Passwort zurück",
			body:    "Jemand möchte das Passwort deines Kontos {user} auf {server} zurücksetzen.",
			button:  "Neues Passwort wählen",
			advice:  "Der Link gilt einmal und für eine Stunde. Wenn du das nicht warst, ignoriere diese E-Mail. Dein Passwort bleibt dann gleich.",
		},
		persistence.EmailBackupProblem: {
			subject: "Es gibt ein Problem mit den Backups",
			body:    "Das letzte Backup von {server} ist fehlgeschlagen, überfällig oder endete mit einer Warnung. Es droht Datenverlust.",
			button:  "Backups ansehen",
			advice:  "Du bekommst diese Warnung, weil der Server deinem Konto {user} gehört. Sie kommt höchstens einmal am Tag.",
		},
		persistence.EmailBackupAction: {
			subject: "Backups wurden heruntergeladen, ausgeschaltet oder gelöscht",
			body: "Jemand, dem {server} gehört, hat ein Backup heruntergeladen, geplante Backups ausgeschaltet oder die " +
				"gespeicherten gelöscht. Das Audit-Log zeigt, wer was getan hat.",
			button: "Backups ansehen",
			advice: "Wenn dich das überrascht, wende dich an den Betreiber. Wer ein Backup hat, kann jedes Konto benutzen.",
		},
		persistence.EmailPendingRetention: {
			subject: "Eine Aufbewahrungsfrist wurde verkürzt",
			body: "Auf {server} wurde eine Aufbewahrungsfrist verkürzt. Ältere Nachrichten, Dateien oder Log-Einträge werden " +
				"48 Stunden nach der Änderung endgültig gelöscht. Bis dahin kannst du sie zurücknehmen.",
			button: "Änderung prüfen",
			advice: "Du bekommst diese Warnung, weil der Server oder die Community deinem Konto {user} gehört.",
		},
		persistence.EmailLowDisk: {
			subject: "Der Speicherplatz wird knapp",
			body:    "Auf {server} sind nur noch {detail} frei. Lösche Dateien oder schaffe mehr Platz, sonst lehnt der Server Uploads ab.",
			button:  "Servereinstellungen öffnen",
			advice:  "Du bekommst diese Warnung, weil der Server deinem Konto {user} gehört. Sie kommt höchstens einmal am Tag.",
		},
		testKind: {
			subject: "Test-E-Mail",
			body:    "Dein Server kann E-Mails senden.",
			button:  "Server öffnen",
			advice:  "Wenn der Link nicht zu deinem Server führt, korrigiere --public-url.",
		},
		persistence.EmailNewDevice: {
			subject: "Neue Anmeldung bei deinem Konto",
			body:    "Jemand hat sich von einem neuen Gerät oder Netz bei deinem Konto {user} angemeldet: {detail}.",
		},
		persistence.EmailPasswordChanged: {
			subject: "Dein Passwort wurde geändert",
			body:    "Das Passwort deines Kontos {user} wurde geändert.",
		},
		persistence.EmailAddressChanged: {
			subject: "Deine E-Mail-Adresse wurde geändert",
			body:    "Die E-Mail-Adresse deines Kontos {user} ist jetzt {detail}.",
		},
		persistence.EmailAddressRemoved: {
			subject: "Deine E-Mail-Adresse wurde entfernt",
			body:    "Diese E-Mail-Adresse wurde aus deinem Konto {user} entfernt.",
		},
		persistence.EmailAuthenticatorAdded: {
			subject: "Authenticator-App hinzugefügt",
			body:    "Zu deinem Konto {user} wurde eine Authenticator-App hinzugefügt.",
		},
		persistence.EmailAuthenticatorRemoved: {
			subject: "Authenticator-App entfernt",
			body:    "Die Authenticator-App wurde aus deinem Konto {user} entfernt.",
		},
		persistence.EmailPasskeyAdded: {
			subject: "Passkey hinzugefügt",
			body:    "Der Passkey „{detail}“ wurde zu deinem Konto {user} hinzugefügt.",
		},
		persistence.EmailPasskeyRemoved: {
			subject: "Passkey entfernt",
			body:    "Der Passkey „{detail}“ wurde aus deinem Konto {user} entfernt.",
		},
		persistence.EmailFactorsReset: {
			subject: "Zwei-Faktor-Authentifizierung ausgeschaltet",
			body:    "Ein Admin des Servers hat alle zweiten Faktoren aus deinem Konto {user} entfernt.",
			advice:  "Das war am {time}. Wenn du nicht darum gebeten hast, melde dich sofort bei den Admins des Servers.",
		},
		persistence.EmailTooManyWrongCodes: {
			subject: "Zu viele falsche Codes",
			body:    "Jemand hat den ersten Anmeldeschritt bei deinem Konto {user} bestanden und dann zu viele falsche Codes eingegeben.",
		},
		persistence.EmailBackupCodesReplaced: {
			subject: "Neue Backup-Codes",
			body:    "Für dein Konto {user} wurden neue Backup-Codes erstellt. Die alten gelten nicht mehr.",
		},
		persistence.EmailBackupCodeUsed: {
			subject: "Backup-Code benutzt",
			body:    "Jemand hat sich mit einem Backup-Code bei deinem Konto {user} angemeldet. Übrige Codes: {detail}.",
		},
		persistence.EmailProviderLinked: {
			subject: "Anmeldedienst verknüpft",
			body:    "Ein Konto bei {detail} kann sich jetzt bei deinem Konto {user} anmelden.",
		},
		persistence.EmailProviderUnlinked: {
			subject: "Anmeldedienst getrennt",
			body:    "{detail} ist nicht mehr mit deinem Konto {user} verknüpft.",
		},
	},
}
