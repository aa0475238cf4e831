package protocol

// ListAcquaintances is the request of UserAcquaintances.
type ListAcquaintances ListStaff

// UserAcquaintances returns those of up to 100 users who are no strangers to the caller, even without a friendship or a message: the
// members of a small community with the audience KNOWN that the caller has joined, and those whose single-use invite the caller has
// accepted.
var UserAcquaintances = Define[ListAcquaintances, []UserID](Operation{
	Name: "user.acquaintances", Method: "POST", Path: "/api/acquaintances", Status: 200, Rate: RateBurst, Home: KindEdge, PeopleOnly: true,
})
