package protocol

// SetBotToken asks the actor of a bot to replace its token. The answer is *Done, once all nodes refuse the old token.
type SetBotToken struct {
	Hash BotTokenHash `json:"h"`
}
