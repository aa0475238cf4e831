package protocol

// DirectGrant means that the caller may read a group. The edge reads it from Postgres.
type DirectGrant struct {
	ID GroupID `json:"i"`
}

// GroupOpened notifies a group that CreateDirect has created it or found it again. All Users become members, even
// users who had left, and their sockets join the group's topic. The answer is *Done when the members are stored.
type GroupOpened struct {
	Users []UserID `json:"u"`
}

// PairBlocked notifies a group of two that one member has blocked or unblocked the other. The answer is *Done. From
// then on, the group refuses messages if Blocked is true, and accepts them otherwise. It also reads again what the
// PrivacySettings of the members allow.
type PairBlocked struct {
	Blocked bool `json:"b"`
}

// RefreshRefusals is a message of a group of two to itself: read again what the PrivacySettings of the members allow.
type RefreshRefusals struct{}

// CountFirstMessage is a message of a DM to itself: charge the first contact to the user who is about to write or call.
type CountFirstMessage struct {
	User UserID `json:"u"`
}
