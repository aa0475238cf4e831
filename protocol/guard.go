package protocol

// Guards are the AutoMod rules and raid settings with which the template PUBLIC starts.
const (
	GuardMentions    = "MENTIONS"     // a rule on mention spam
	GuardNewMentions = "NEW_MENTIONS" // a stricter one for new accounts
	GuardRepeats     = "REPEATS"      // a rule on repeated messages
	GuardRaids       = "RAIDS"        // the detection of raids, with a hold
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
