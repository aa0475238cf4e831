package email

import "github.com/rookery-chat/rookery/persistence"

var english = catalog{
	timeLayout:   "January 2, 2006 at 15:04 MST",
	noticeButton: "Review security settings",
	noticeAdvice: "This happened on {time}. If it wasn't you, change your password now. If you can't log in, contact a server admin.",
	mentions:     [2]string{"mention", "mentions"},
	messages:     [2]string{"message", "messages"},
	replies:      [2]string{"reply", "replies"},
	groupWith:    "Group with",
	post:         "Post",
	thread:       "Thread",
	unsubscribe:  "Unsubscribe",
	texts: map[persistence.EmailKind]wording{
		persistence.EmailSummary: {
			subject: "You have unread messages",
			body:    "This is what you missed on {server}:",
			button:  "Open inbox",
			advice:  "You asked for this summary in the notification settings of your account {user}. It comes at most once a day.",
		},
		persistence.EmailConfirmation: {
			subject: "Confirm your email address",
			body:    "Confirm this address for the account {user} on {server}. You can then use it to reset your password, and will get security notices here.",
			button:  "Confirm address",
			advice:  "The link works for 24 hours. If this isn't your account, ignore this email.",
		},
		persistence.EmailCommunityDeleted: {
			subject: "A community was deleted",
			body:    "Someone deleted “{detail}” on {server}. For a limited time, you can restore it under “Add community”.",
			button:  "Open the chat",
			advice:  "You get this warning because your account {user} is an owner of the server or the community.",
		},
		persistence.EmailPasswordReset: {
			subject: "Reset your password",
			body:    "Someone asked to reset the password of your account {user} on {server}.",
			button:  "Choose a new password",
			advice:  "The link works once, for one hour. If you didn't ask for it, ignore this email. Your password won't change.",
		},
		persistence.EmailBackupProblem: {
			subject: "There's a problem with backups",
			body:    "The last backup of {server} failed, is overdue or ended with a warning. Until that's fixed, you could lose data.",
			button:  "View backups",
			advice:  "You get this warning because your account {user} is an owner of the server. It comes at most once a day.",
		},
		persistence.EmailBackupAction: {
			subject: "An owner downloaded, turned off or deleted backups",
			body: "An owner of {server} downloaded a backup, turned off scheduled backups or deleted the stored ones. " +
				"The audit log shows who did what.",
			button: "View backups",
			advice: "If you didn't expect this, tell the server's operator. Anyone who has a backup can act as any user.",
		},
		persistence.EmailPendingRetention: {
			subject: "A retention period was shortened",
			body: "Someone shortened a retention period on {server}. Older messages, files or log entries will be permanently " +
				"deleted 48 hours after the change. Until then, you can cancel it.",
			button: "Review change",
			advice: "You get this warning because your account {user} is an owner of the server or the community.",
		},
		persistence.EmailLowDisk: {
			subject: "Disk space is low",
			body:    "{server} has only {detail} of disk space left. Delete files or add space, or the server will refuse uploads.",
			button:  "Open server settings",
			advice:  "You get this warning because your account {user} is an owner of the server. It comes at most once a day.",
		},
		testKind: {
			subject: "Test email",
			body:    "Your server can send email.",
			button:  "Open server",
			advice:  "If the link doesn't open your server, correct --public-url.",
		},
		persistence.EmailNewDevice: {
			subject: "New login to your account",
			body:    "Someone logged in to your account {user} from a new device or network: {detail}.",
		},
		persistence.EmailPasswordChanged: {
			subject: "Your password was changed",
			body:    "The password of your account {user} was changed.",
		},
		persistence.EmailAddressChanged: {
			subject: "Your email address was changed",
			body:    "The email address of your account {user} was changed to {detail}.",
		},
		persistence.EmailAddressRemoved: {
			subject: "Your email address was removed",
			body:    "This email address was removed from your account {user}.",
		},
		persistence.EmailAuthenticatorAdded: {
			subject: "Authenticator app added",
			body:    "An authenticator app was added to your account {user}.",
		},
		persistence.EmailAuthenticatorRemoved: {
			subject: "Authenticator app removed",
			body:    "The authenticator app was removed from your account {user}.",
		},
		persistence.EmailPasskeyAdded: {
			subject: "Passkey added",
			body:    "The passkey “{detail}” was added to your account {user}.",
		},
		persistence.EmailPasskeyRemoved: {
			subject: "Passkey removed",
			body:    "The passkey “{detail}” was removed from your account {user}.",
		},
		persistence.EmailFactorsReset: {
			subject: "Two-factor authentication was turned off",
			body:    "A server admin removed all second factors from your account {user}.",
			advice:  "This happened on {time}. If you didn't ask for it, contact the server's owner now.",
		},
		persistence.EmailTooManyWrongCodes: {
			subject: "Too many incorrect codes",
			body:    "Someone passed the first login step of your account {user}, then entered too many incorrect codes.",
		},
		persistence.EmailBackupCodesReplaced: {
			subject: "New backup codes",
			body:    "New backup codes were created for your account {user}. The old codes no longer work.",
		},
		persistence.EmailBackupCodeUsed: {
			subject: "Backup code used",
			body:    "A backup code was used to log in to your account {user}. Codes left: {detail}.",
		},
		persistence.EmailProviderLinked: {
			subject: "Login provider linked",
			body:    "An account at {detail} can now log in to your account {user}.",
		},
		persistence.EmailProviderUnlinked: {
			subject: "Login provider unlinked",
			body:    "{detail} was unlinked from your account {user}.",
		},
	},
}
