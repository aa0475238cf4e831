package discord

// ThreadMember is a user who follows a thread.
type ThreadMember struct {
	ID       Snowflake `json:"id"` // of the thread
	UserID   Snowflake `json:"user_id"`
	JoinedAt Time      `json:"join_timestamp"`
	Flags    int       `json:"flags"`
	Member   *Member   `json:"member,omitempty"` // only on request
}
