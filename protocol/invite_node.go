package protocol

// InvitesGrant means that the caller may list their own invites to the community. The edge then reads them.
type InvitesGrant struct{}

// AdmitMember asks a community to accept a user who has an invite. The answer is *Membership.
type AdmitMember struct {
	ID   AnyID  `json:"i"` // of the new membership, chosen by the sender and the same for every retry
	User UserID `json:"u"`

	Invite string `json:"c,omitempty"` // its code
}
