package rules

import "time"

// FriendRequestInterval is the time between two notifications about requests from one user to another. Otherwise canceling and
// repeating a request could make a phone sound all day.
const FriendRequestInterval = 24 * time.Hour
