package protocol

// TimedGrant means that the caller may list bans, timeouts, pins, threads or the moderation log. The edge reads the
// list from Postgres.
type TimedGrant struct {
	Now Instant `json:"n"` // the edge omits bans and timeouts that ended before this time; unused for other lists

	Audit *AuditGrant `json:"a,omitempty"` // only for the moderation log
}

// SetMemberMuted asks a community to mute or unmute a member in all its calls. The channel that sends it has checked the
// moderator's permission, and the community checks the role order. The answer is *Moderated.
type SetMemberMuted struct {
	Moderator Caller `json:"c"`
	User      UserID `json:"u"`
	Mute      bool   `json:"m"`
}
