package protocol

import "slices"

// StaffActions are the permissions that make a member of a community staff. Its owner is staff without them.
var StaffActions = []Action{ActionTimeoutUser, ActionKickUser, ActionBanUser, ActionDeleteAnyMessage}

// MakesStaff reports whether the set has any of StaffActions.
func (s ActionSet) MakesStaff() bool { return slices.ContainsFunc(StaffActions, s.Has) }

// ListStaff is the request of UserStaff.
type ListStaff struct {
	UserIDs []UserID `json:"userIds" rule:"arrayMax=100,eachUUID,array"`
}

// StaffUser is a user who is staff of the server, or of some of the caller's communities.
type StaffUser struct {
	UserID   UserID `json:"userId"`
	OfServer bool   `json:"ofServer"` // owns the server, or can ban accounts from it
	// Anyone can create a community and add the caller. So this has only those that the caller has joined or written in.
	CommunityIDs []CommunityID `json:"communityIds"`
}

// UserStaff returns which of up to 100 users are staff of the server or of the caller's communities. It is for places outside a
// community, such as DMs. Inside one, clients use RoleSummary.Staff and the community's owner. Bots and banned accounts are never
// listed.
var UserStaff = Define[ListStaff, []StaffUser](Operation{
	Name: "user.staff", Method: "POST", Path: "/api/staff", Status: 200, Rate: RateBurst, Home: KindEdge, PeopleOnly: true,
})
