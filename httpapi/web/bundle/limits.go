package main

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// limitsFile contains the limits of the protocol for the client.
const limitsFile = "client/sdk/limits.ts"

// limits has the limits that the client needs, by their name in TypeScript.
var limits = map[string]int64{
	"savedPageSize":           protocol.SavedPageSize,
	"maxReminderDays":         protocol.MaxReminderDays,
	"maxFocus":                rookeryws.MaxFocus,
	"maxUnreadInPage":         protocol.MaxUnreadInPage,
	"ringTimeMs":              protocol.RingTime.Milliseconds(),
	"maxAliasName":            maximumOf[protocol.CreateAlias]("Name"),
	"maxApplicationAnswer":    protocol.MaxApplicationAnswer,
	"maxApplicationQuestion":  protocol.MaxApplicationQuestion,
	"maxApplicationQuestions": protocol.MaxApplicationQuestions,
	"maxDecisionReason":       maximumOf[protocol.DeclineApplications]("Reason"),
	"maxAttachments":          protocol.MaxAttachments,
	"maxAutoModExplanation":   protocol.MaxAutoModExplanation,
	"maxAutoModRuleName":      protocol.MaxAutoModRuleName,
	"maxBanQuery":             maximumOf[protocol.ListBans]("Search"),
	"maxBio":                  maximumOf[protocol.UpdateProfile]("Bio"),
	"maxBotDescription":       maximumOf[protocol.UpdateBot]("Description"),
	"maxBotName":              maximumOf[protocol.CreateBot]("Name"),
	"maxCaption":              maximumOf[protocol.ShareClip]("Caption"),
	"maxCategoryName":         maximumOf[protocol.CreateCategory]("Name"),
	"maxChannelName":          maximumOf[protocol.CreateChannel]("Name"),
	"maxClaimLength":          protocol.MaxClaimLength,
	"maxCommunityDescription": maximumOf[protocol.CreateCommunity]("Description"),
	"maxDiscordTemplate":      maximumOf[protocol.CreateCommunity]("DiscordTemplate"),
	"maxCommunityName":        maximumOf[protocol.CreateCommunity]("Name"),
	"maxCommunityRules":       maximumOf[protocol.UpdateJoining]("Rules"),
	"maxDisplayName":          maximumOf[protocol.UpdateProfile]("DisplayName"),
	"maxEmoji":                protocol.MaxEmoji,
	"maxEmojiName":            protocol.MaxEmojiName,
	"maxEmojiSide":            protocol.MaxEmojiSide,
	"maxCommunityStickers":    protocol.MaxCommunityStickers,
	"maxStickerBytes":         protocol.MaxStickerBytes,
	"maxStickerDescription":   protocol.MaxStickerDescription,
	"maxStickerKeywords":      protocol.MaxStickerKeywords,
	"maxStickerName":          protocol.MaxStickerName,
	"maxEventDescription":     protocol.MaxEventDescription,
	"maxEventLocation":        protocol.MaxEventLocation,
	"maxEventName":            protocol.MaxEventName,
	"maxExportFileName":       maximumOf[protocol.CreateImport]("FileName"),
	"maxExportSize":           maximumOf[protocol.CreateImport]("FileSize"),
	"maxForumTags":            protocol.MaxForumTags,
	"maxFileDescription":      protocol.MaxFileDescription,
	"maxGIFQuery":             protocol.MaxGIFQuery,
	"maxGroupMembers":         protocol.MaxGroupMembers,
	"maxGroupName":            maximumOf[protocol.CreateDirect]("Name"),
	"maxGuidelines":           protocol.MaxGuidelines,
	"maxImportName":           maximumOf[protocol.CreateImport]("Name"),
	"maxImportSecret":         maximumOf[protocol.CreateSemaphoreImport]("RefreshSecret"),
	"maxImports":              protocol.MaxImports,
	"maxInputText":            protocol.MaxInputText,
	"maxInstanceDescription":  maximumOf[protocol.UpdateInstanceSettings]("Description"),
	"maxInstanceName":         maximumOf[protocol.UpdateInstanceSettings]("Name"),
	"maxPublicContact":        maximumOf[protocol.UpdateInstanceSettings]("PublicContact"),
	"maxTerms":                maximumOf[protocol.Terms]("Text"),
	"maxVisitorsPerDay":       maximumOf[protocol.UpdateInstanceSettings]("VisitorsPerDay"),
	"maxInvitedPerDay":        maximumOf[protocol.UpdateInstanceSettings]("InvitedPerDay"),
	"maxFirstContactsPerDay":  maximumOf[protocol.UpdateInstanceSettings]("FirstContactsPerDay"),
	"defaultFirstContacts":    protocol.DefaultFirstContacts,
	"newAccountDivisor":       protocol.NewAccountDivisor,
	"maxListedPrivateAnswers": protocol.MaxListedPrivateAnswers,
	"maxMemberNote":           maximumOf[protocol.CreateMemberNote]("Text"),
	"maxMessageText":          protocol.MaxMessageText,
	"maxNickname":             maximumOf[protocol.SetNickname]("Nickname"),
	"maxNotifications":        protocol.MaxNotifications,
	"maxNotifiedByDefault":    protocol.MaxNotifiedByDefault,
	"maxOptionText":           protocol.MaxOptionText,
	"maxPartSize":             protocol.MaxPartSize,
	"maxPasskeyName":          maximumOf[protocol.RenamePasskey]("Name"),
	"maxPollAnswer":           protocol.MaxPollAnswer,
	"maxPollAnswers":          protocol.MaxPollAnswers,
	"maxPollQuestion":         protocol.MaxPollQuestion,
	"maxPollsPerRequest":      maximumOf[protocol.ListPolls]("MessageIDs"),
	"maxPostQuery":            maximumOf[protocol.ListPosts]("Query"),
	"maxPostTags":             protocol.MaxPostTags,
	"maxPostUnread":           protocol.MaxPostUnread,
	"maxProviderName":         maximumOf[protocol.SaveSSOProvider]("Name"),
	"maxReason":               maximumOf[protocol.RemoveThread]("Reason"), // the strictest of the requests with a reason
	"maxBannedAtOnce":         maximumOf[protocol.BanUsers]("UserIDs"),
	"maxReportComment":        maximumOf[protocol.ReportMessage]("Comment"),
	"maxReportsPerRequest":    maximumOf[protocol.CloseReports]("ReportIDs"),
	"maxRoleMappings":         maximumOf[protocol.SaveSSOProvider]("RoleMappings"),
	"maxRoleGroup":            maximumOf[protocol.CreateRole]("Group"),
	"maxFolderName":           protocol.MaxFolderName,
	"maxAssigned":             maximumOf[protocol.AssignMany]("UserIDs"),
	"iconSize":                protocol.IconSize,
	"maxRoleName":             maximumOf[protocol.CreateRole]("Name"),
	"maxSearchIds":            protocol.MaxSearchIDs,
	"maxSearchOffset":         protocol.MaxSearchOffset,
	"maxSearchQuery":          maximumOf[protocol.SearchMessages]("Query"),
	"maxSelectOptions":        protocol.MaxSelectOptions,
	"maxSelected":             maximumOf[protocol.RemoveMessages]("MessageIDs"),
	"maxSoundName":            protocol.MaxSoundName,
	"maxSoundSeconds":         protocol.MaxSoundSeconds,
	"maxSounds":               protocol.MaxSounds,
	"maxSpans":                protocol.MaxSpans,
	"maxStartEvents":          protocol.MaxStartEvents,
	"maxStartGroups":          protocol.MaxStartGroups,
	"maxStatus":               maximumOf[protocol.UpdateProfile]("Status"),
	"maxTagName":              protocol.MaxTagName,
	"maxThreadName":           protocol.MaxThreadName,
	"maxTopic":                maximumOf[protocol.CreateChannel]("Topic"),
	"maxUserLimit":            maximumOf[protocol.CreateChannel]("UserLimit"),
	"maxFormerUsernames":      protocol.MaxFormerUsernames,
	"usernameReservationDays": protocol.UsernameReservationDays,
	"maxUsername":             maximumOf[protocol.RegisterUser]("Username"),
	"maxWaveformLevels":       protocol.MaxWaveformLevels,
	"maxWebhookName":          maximumOf[protocol.CreateWebhook]("Name"),
	"maxWebhookSecret":        maximumOf[protocol.UpdateWebhook]("Secret"),
	"minPartSize":             protocol.MinPartSize,
}

// clientLimits returns the content of limitsFile.
func clientLimits() string {
	var file strings.Builder
	file.WriteString("// Written by `make web` from the limits of package protocol (bundle/limits.go). Do not edit.\n\n")
	for _, name := range slices.Sorted(maps.Keys(limits)) {
		fmt.Fprintf(&file, "export const %s = %d;\n", name, limits[name])
	}
	return file.String()
}

// maximumRule matches a rule such as max=32, and captures the 32.
var maximumRule = regexp.MustCompile(`^(?:max=|atMost=|arrayMax=)(\d+)`)

// maximumOf returns the greatest length or value that the rules of a request's field allow. It panics if they have none.
func maximumOf[Request any](field string) int64 {
	request := reflect.TypeFor[Request]()
	f, _ := request.FieldByName(field)
	for _, rule := range protocol.SplitRules(f.Tag.Get("rule")) {
		if match := maximumRule.FindStringSubmatch(rule); match != nil {
			maximum, _ := strconv.ParseInt(match[1], 10, 64) // only digits
			return maximum
		}
	}
	panic(fmt.Sprintf("%s.%s has no rule with a maximum", request, field))
}
