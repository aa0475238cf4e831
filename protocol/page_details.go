package protocol

import (
	"bytes"
	"slices"
)

// Values of the field "details" in a request for a page of messages.
const (
	DetailsPeople = "people"
	// DetailsUnread includes DetailsPeople. It is for a client that opens a conversation: with more than MaxUnreadInPage unread
	// messages, the reply has the page around the last read one instead of the requested page.
	DetailsUnread = "unread"
)

const (
	// MaxUnreadInPage is how many unread messages surely fit into the newest page, with the last read one.
	MaxUnreadInPage = 40

	maxUsersOfPage = 100 // what ListMemberRoleIDs and ListNicknames accept
)

// PageDetails is what a client needs to show a page of messages. A part is absent if the caller may not read it, or if it
// is unavailable.
type PageDetails struct {
	Unread   *Unread `json:"unread,omitempty"`   // as in receipt.count
	HasNewer bool    `json:"hasNewer,omitempty"` // the page is around the last read message, and ends before the newest

	Users       []PageUser       `json:"users"` // who wrote, or is quoted or mentioned
	CommunityID *CommunityID     `json:"communityId,omitempty"`
	Nicknames   *[]Nickname      `json:"nicknames,omitempty"` // of Users, as in nickname.list
	Members     *[]MemberRoleIDs `json:"members,omitempty"`   // of Users, as in role.ofMembers
}

// PageUser is the part of a PublicUser that clients show in a page of messages.
type PageUser struct {
	SenderProfile
	Placeholder bool `json:"placeholder,omitempty"`
}

// UsersOfPage finds the users whom the compact JSON of a page names, the authors first. No text can imitate a field, because its
// quotation marks are escaped.
func UsersOfPage(page []byte) (users []UserID) {
	for _, field := range []string{`"authorId":"`, `"userId":"`} {
		for rest := range bytes.SplitSeq(page, []byte(field)) {
			var id UserID
			value, _, _ := bytes.Cut(rest, []byte(`"`))
			if id.UnmarshalText(value) == nil && len(users) < maxUsersOfPage && !slices.Contains(users, id) {
				users = append(users, id)
			}
		}
	}
	return users
}
