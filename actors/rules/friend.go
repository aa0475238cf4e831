package rules

import "time"

// FriendRequestPause is the time between two alerts about requests from one user to another. Otherwise canceling and repeating
// a request could make a phone sound all day.
const FriendRequestPause = 24 * time.Hour
