package protocol

// Kinds of AutoMod rules.
const (
	AutoModWords       = "WORDS"        // has one of Words, or matches one of Patterns
	AutoModLinks       = "LINKS"        // has a link to one of Sites, or any link if there are none
	AutoModInvites     = "INVITES"      // has an invite to a chat
	AutoModMentions    = "MENTIONS"     // mentions more than Limit users, roles and groups
	AutoModRepeats     = "REPEATS"      // the same text or link too often: see AutoModSettings.Limit
	AutoModAllowance   = "ALLOWANCE"    // asks members to wait if they send more than their time and standing in the community allow
	AutoModNewAccounts = "NEW_ACCOUNTS" // any message; AccountAgeHours says whose
)

// Limits of AutoMod.
const (
	MaxAutoModRules       = 20  // in a community
	MaxAutoModRuleName    = 100 // characters
	MaxAutoModExplanation = 300 // characters
	MinSpamLetters        = 16  // shorter messages are likely to be greetings or thanks
)

// AutoModSettings are what a rule catches and what happens then. Fields that the kind doesn't use are dropped.
type AutoModSettings struct {
	Name    string `json:"name" required:"true"`
	Kind    string `json:"kind" required:"true" enum:"WORDS,LINKS,INVITES,MENTIONS,REPEATS,NEW_ACCOUNTS,ALLOWANCE"`
	Enabled bool   `json:"enabled"` // absent: the rule is off

	Words    []string `json:"words,omitempty"`    // whole words or phrases; a * at either end lets the word continue there
	Patterns []string `json:"patterns,omitempty"` // regular expressions in the syntax of RE2; WORDS needs these or Words
	Sites    []string `json:"sites,omitempty"`    // domains, optionally with the start of a path
	Allowed  []string `json:"allowed,omitempty"`  // exceptions: words, or sites for LINKS and INVITES

	// Limit is the most mentions that MENTIONS allows, or channels within a minute that REPEATS allows for one text, file or link. REPEATS
	// also allows three times as many copies anywhere. Both kinds need it.
	Limit int `json:"limit,omitempty"`

	SkipShort    bool `json:"skipShort,omitempty"`    // REPEATS ignores texts under MinSpamLetters letters without a link or file
	RemoveCopies bool `json:"removeCopies,omitempty"` // REPEATS with Block moves the earlier copies to the trash; needs DELETE_ANY_MESSAGE

	// ALLOWANCE always blocks, and has no explanation. It alerts or times out only if someone keeps trying before their wait is over.
	Block          bool   `json:"block,omitempty"`       // a rule needs Block, Alert or TimeoutSeconds
	Explanation    string `json:"explanation,omitempty"` // for the sender of a blocked message
	Alert          bool   `json:"alert,omitempty"`
	TimeoutSeconds int    `json:"timeoutSeconds,omitempty"` // needs TIMEOUT_USER

	AccountAgeHours  int         `json:"accountAgeHours,omitempty"` // only younger accounts are checked; 0: all; NEW_ACCOUNTS needs it
	SkipNames        bool        `json:"skipNames,omitempty"`       // otherwise rules on text also check the names of members
	CheckBots        bool        `json:"checkBots,omitempty"`       // otherwise bots and webhooks are exempt
	ExemptRoleIDs    []RoleID    `json:"exemptRoleIds,omitempty"`
	ExemptChannelIDs []ChannelID `json:"exemptChannelIds,omitempty"` // those outside the caller's list are neither shown nor changed
}

// AutoModRule is a rule of a community.
type AutoModRule struct {
	ID AnyID `json:"id"`
	AutoModSettings
}

// ListAutoModRules returns the AutoMod rules of a community, oldest first.
type ListAutoModRules struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// CreateAutoModRule adds an AutoMod rule to a community. All channels apply it by the time of the reply.
type CreateAutoModRule struct {
	CommunityID CommunityID     `path:"communityId" json:"communityId" rule:"pathUUID"`
	Rule        AutoModSettings `json:"rule" rule:"object"`

	ID AnyID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// UpdateAutoModRule replaces all settings of an AutoMod rule. With base, it changes only the settings that it sends.
type UpdateAutoModRule struct {
	CommunityID CommunityID     `path:"communityId" json:"communityId" rule:"pathUUID"`
	RuleID      AnyID           `path:"ruleId" json:"ruleId" rule:"pathUUID"`
	Rule        AutoModSettings `json:"rule" rule:"object"`
}

// DeleteAutoModRule deletes an AutoMod rule.
type DeleteAutoModRule struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	RuleID      AnyID       `path:"ruleId" json:"ruleId" rule:"pathUUID"`
}

// TryAutoModRule returns what an AutoMod rule would have caught, without changing anything. It checks the newest messages of the
// channels that the caller can read. A rule of the kind ALLOWANCE can't be tried.
type TryAutoModRule struct {
	CommunityID CommunityID     `path:"communityId" json:"communityId" rule:"pathUUID"`
	Rule        AutoModSettings `json:"rule" rule:"object"`
}

// DryRun is what a rule would have caught.
type DryRun struct {
	Checked int         `json:"checked"` // how many messages were checked
	Caught  int         `json:"caught"`  // how many of the checked messages the rule caught
	Exempt  int         `json:"exempt"`  // further ones that match, but whose authors are exempt
	Hits    []DryRunHit `json:"hits"`    // up to 100 messages and names of their authors, newest first
}

// DryRunHit is a message or a name that a rule would have caught.
type DryRunHit struct {
	Message    *MessageRef `json:"message"` // null: the rule caught AuthorName
	AuthorName string      `json:"authorName"`
	Text       string      `json:"text"`    // without formats; shortened
	Matched    string      `json:"matched"` // in normalized form; empty for rules that don't look at text
}

// AuditAutoModRule is the subject under which the audit log compares a rule before and after a change.
const AuditAutoModRule = "automodRule"

// Operations on AutoMod rules.
var (
	AutoModList = Define[ListAutoModRules, []AutoModRule](Operation{
		Name: "automod.list", Method: "GET", Path: "/api/automod/community/{communityId}/rules",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
	})
	AutoModCreate = Define[CreateAutoModRule, AutoModRule](Operation{
		Name: "automod.create", Method: "POST", Path: "/api/automod/community/{communityId}/rules",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, Audit: LoggedChange(AuditAutoModRule),
	})
	AutoModUpdate = Define[UpdateAutoModRule, AutoModRule](Operation{
		Name: "automod.update", Method: "PUT", Path: "/api/automod/community/{communityId}/rules/{ruleId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, Audit: LoggedChange(AuditAutoModRule),
	})
	AutoModDelete = Define[DeleteAutoModRule, None](Operation{
		Name: "automod.delete", Method: "DELETE", Path: "/api/automod/community/{communityId}/rules/{ruleId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, Audit: LoggedChange(AuditAutoModRule),
	})
	AutoModDryRun = DefineGranted[TryAutoModRule, DryRunGrant, DryRun](Operation{
		Name: "automod.dryRun", Method: "POST", Path: "/api/automod/community/{communityId}/dry-run", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, Rate: RateDryRun,
		Audit: NotLogged, // it only reads
	})
)

// Errors about AutoMod.
var (
	ReasonAutoModBlocked      = defineReason("AUTOMOD_BLOCKED")
	ReasonAutoModRuleNotFound = defineReason("AUTOMOD_RULE_NOT_FOUND")
	ReasonTooManyAutoModRules = defineReason("TOO_MANY_AUTOMOD_RULES")

	// A rule of the kind AutoModAllowance refuses with these and CodeSlowMode.
	ReasonSendingTooFast   = defineReason("SENDING_TOO_FAST")
	ReasonTooManyLinks     = defineReason("TOO_MANY_LINKS")
	ReasonRepeatedTooOften = defineReason("REPEATED_TOO_OFTEN")
)

// AutoModBlock says why AutoMod has blocked something. It doesn't reveal what matched.
type AutoModBlock struct {
	Cause       string `json:"cause" enum:"WORDS,LINKS,INVITES,MENTIONS,REPEATS,NEW_ACCOUNTS,LENGTH"` // the rule's kind, or AutoModLength
	Explanation string `json:"explanation,omitempty"`
}

// AutoModLength means that the patterns would have taken too long on a text.
const AutoModLength = "LENGTH"
