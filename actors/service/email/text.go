package email

import (
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// wording is the text of one email.
type wording struct{ Subject, Body, Button, Advice string }

// wordingOf returns nil for an unknown kind.
func wordingOf(e *persistence.Email, language *locales.Language, server string) *wording {
	words, user, detail, at := language.Email(), oneLine(e.Username), oneLine(e.Detail), language.DateAndTime(e.CreatedAt.Time())
	notice := func(subject, body string) *wording {
		return &wording{subject, body, words.NoticeButton(), words.NoticeAdvice(at)}
	}
	switch e.Kind {
	case persistence.EmailSummary:
		return &wording{words.SummarySubject(), words.SummaryBody(server), words.SummaryButton(), words.SummaryAdvice(user)}
	case persistence.EmailConfirmation:
		return &wording{
			words.ConfirmationSubject(), words.ConfirmationBody(server, user),
			words.ConfirmationButton(), words.ConfirmationAdvice(),
		}
	case persistence.EmailManyRemovals:
		return &wording{
			words.ManyRemovalsSubject(), words.ManyRemovalsBody(server), words.ManyRemovalsButton(), words.CommunityDeletedAdvice(user),
		}
	case persistence.EmailCommunityDeleted:
		return &wording{
			words.CommunityDeletedSubject(), words.CommunityDeletedBody(detail, server),
			words.CommunityDeletedButton(), words.CommunityDeletedAdvice(user),
		}
	case persistence.EmailApproved:
		_, community, _ := strings.Cut(detail, " ")
		return &wording{
			words.ApprovedSubject(), words.ApprovedBody(community, server), words.CommunityDeletedButton(), words.ApprovedAdvice(user),
		}
	case persistence.EmailOwnerLost:
		return &wording{
			words.OwnerLostSubject(), words.OwnerLostBody(detail, server),
			words.OwnerLostButton(), words.CommunityDeletedAdvice(user),
		}
	case persistence.EmailPasswordReset:
		return &wording{
			words.PasswordResetSubject(), words.PasswordResetBody(server, user),
			words.PasswordResetButton(), words.PasswordResetAdvice(),
		}
	case persistence.EmailBackupProblem:
		return &wording{
			words.BackupProblemSubject(), words.BackupProblemBody(server),
			words.BackupProblemButton(), words.BackupProblemAdvice(user),
		}
	case persistence.EmailBackupAction:
		return &wording{words.BackupActionSubject(), words.BackupActionBody(server), words.BackupActionButton(), words.BackupActionAdvice()}
	case persistence.EmailPendingRetention:
		return &wording{
			words.PendingRetentionSubject(), words.PendingRetentionBody(server),
			words.PendingRetentionButton(), words.PendingRetentionAdvice(user),
		}
	case persistence.EmailProbation:
		return &wording{words.ProbationSubject(), words.ProbationBody(server), words.ProbationButton(), words.ProbationAdvice(user)}
	case persistence.EmailDataLoss:
		from, until := e.LostPeriod()
		return &wording{
			words.DataLossSubject(), words.DataLossBody(language.DateAndTime(from), server, language.DateAndTime(until)),
			words.DataLossButton(), words.CommunityDeletedAdvice(user),
		}
	case persistence.EmailLowDisk:
		return &wording{words.LowDiskSubject(), words.LowDiskBody(server, detail), words.LowDiskButton(), words.LowDiskAdvice(user)}
	case testKind:
		return &wording{words.TestSubject(), words.TestBody(), words.TestButton(), words.TestAdvice()}
	case persistence.EmailNewDevice:
		return notice(words.NewDeviceSubject(), words.NewDeviceBody(deviceIn(words, detail), user))
	case persistence.EmailPasswordChanged:
		return notice(words.PasswordChangedSubject(), words.PasswordChangedBody(user))
	case persistence.EmailUsernameChanged:
		return notice(words.UsernameChangedSubject(), words.UsernameChangedBody(detail, user))
	case persistence.EmailAddressChanged:
		return notice(words.AddressChangedSubject(), words.AddressChangedBody(detail, user))
	case persistence.EmailAddressRemoved:
		return notice(words.AddressRemovedSubject(), words.AddressRemovedBody(user))
	case persistence.EmailAuthenticatorAdded:
		return notice(words.AuthenticatorAddedSubject(), words.AuthenticatorAddedBody(user))
	case persistence.EmailAuthenticatorRemoved:
		return notice(words.AuthenticatorRemovedSubject(), words.AuthenticatorRemovedBody(user))
	case persistence.EmailPasskeyAdded:
		return notice(words.PasskeyAddedSubject(), words.PasskeyAddedBody(detail, user))
	case persistence.EmailPasskeyRemoved:
		return notice(words.PasskeyRemovedSubject(), words.PasskeyRemovedBody(detail, user))
	case persistence.EmailFactorsReset:
		return &wording{words.FactorsResetSubject(), words.FactorsResetBody(user), words.NoticeButton(), words.FactorsResetAdvice(at)}
	case persistence.EmailTooManyWrongCodes:
		return notice(words.TooManyWrongCodesSubject(), words.TooManyWrongCodesBody(user))
	case persistence.EmailBackupCodesReplaced:
		return notice(words.BackupCodesReplacedSubject(), words.BackupCodesReplacedBody(user))
	case persistence.EmailBackupCodeUsed:
		return notice(words.BackupCodeUsedSubject(), words.BackupCodeUsedBody(detail, user))
	case persistence.EmailProviderLinked:
		return notice(words.ProviderLinkedSubject(), words.ProviderLinkedBody(detail, user))
	case persistence.EmailProviderUnlinked:
		return notice(words.ProviderUnlinkedSubject(), words.ProviderUnlinkedBody(detail, user))
	default:
		return nil
	}
}

// unsafeInDevice matches what could make a mail program show a link, or make a part of the name look like the network.
// Whatever has logged in chooses the name, and may be an intruder.
var unsafeInDevice = regexp.MustCompile(`[^\pL\pM\p{Nd}'’()/_+-]+|//+`)

// deviceIn translates a detail such as "Firefox on Linux, 192.0.2.0". Sessions have English names, on which clients rely.
func deviceIn(words locales.Email, detail string) string {
	end := strings.LastIndex(detail, ",")
	if end < 0 {
		end = len(detail)
	}
	device := strings.TrimSpace(unsafeInDevice.ReplaceAllString(detail[:end], " "))
	if browser, system, hasSystem := strings.Cut(device, " on "); hasSystem {
		device = words.Device(browser, system)
	}
	return device + detail[end:]
}
