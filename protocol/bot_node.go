package protocol

// SetBotToken asks the actor of a bot to replace its token. The answer is *Done, once all nodes refuse the old token.
type SetBotToken struct {
	Hash BotTokenHash `json:"h"`
}

// NotifyBots tells a community that a change of its audit log or of its invites is stored.
type NotifyBots struct {
	OfInvites bool `json:"i,omitempty"`
}
