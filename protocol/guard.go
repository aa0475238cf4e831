package protocol

// Audiences say who a community is for.
const (
	AudienceKnown    = "KNOWN"
	AudienceOpen     = "OPEN"
	AudienceApproval = "APPROVAL"
)

// MaxAcquaintedMembers is the size up to which the members of a community with AudienceKnown are no strangers to each other.
const MaxAcquaintedMembers = 100

// ChooseAudience says who a community is for, and sets its guards to match. KNOWN turns off raid detection, new holds, approval and the
// rules on volume. OPEN turns on all but approval, and APPROVAL all but raid detection; both add missing AutoMod rules. Each
// choice turns off the verification level. The settings can still be changed one by one.
type ChooseAudience struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Audience    string      `json:"audience" rule:"enum=KNOWN;OPEN;APPROVAL"`
}

// Guards are the AutoMod rules and raid settings of AudienceOpen.
const (
	GuardMentions    = "MENTIONS"     // a rule on mention spam
	GuardNewMentions = "NEW_MENTIONS" // a stricter one for new accounts
	GuardRepeats     = "REPEATS"      // a rule of the kind AutoModAllowance
	GuardRaids       = "RAIDS"        // the detection of raids
	GuardReports     = "REPORTS"      // RaidSettings.HoldReported
)

// GuardList has names of guards.
type GuardList struct {
	Guards []string `json:"guards"` // MENTIONS, NEW_MENTIONS, REPEATS, RAIDS or REPORTS
}

// ListMissingGuards returns the guards against spam and raids that AddGuards would add to a community.
type ListMissingGuards struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// AddGuards adds the guards against spam and raids that a community lacks, and returns them. They are the AutoMod rules and raid
// settings of the template PUBLIC. It leaves out those for which the community has a rule or a setting of its own, even one that is
// turned off.
type AddGuards struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// Operations on guards.
var (
	GuardChoose = Define[ChooseAudience, Community](Operation{
		Name: "guard.choose", Method: "PUT", Path: "/api/guards/{communityId}/audience",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, Audit: LoggedChange(AuditCommunity),
	})
	GuardListMissing = Define[ListMissingGuards, GuardList](Operation{
		Name: "guard.listMissing", Method: "GET", Path: "/api/guards/{communityId}/missing",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
	})
	GuardAdd = Define[AddGuards, GuardList](Operation{
		Name: "guard.add", Method: "POST", Path: "/api/guards/{communityId}", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
		Audit: LoggedChange(AuditRaidSettings),
	})
)
