package protocol

// AnnounceCall makes a group post or update the message about its call. The voice room repeats it until the answer is *Done.
type AnnounceCall struct {
	Message  MessageID `json:"m"`
	IsPosted bool      `json:"p"` // so if the message is missing, it was deleted
	Users    []UserID  `json:"u"` // who are in the call or were last, in the order of joining
	EndedAt  *Instant  `json:"e"`
}
