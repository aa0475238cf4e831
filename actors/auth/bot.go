package auth

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// recordUseTimeout bounds how long a bot's request waits for storing that its token was used.
const recordUseTimeout = time.Second

// authenticateBot returns the caller for a bot's token, which is its only login.
func (a *Authenticator) authenticateBot(ctx context.Context, bot protocol.UserID, hash protocol.BotTokenHash) (protocol.Caller, error) {
	session := hash.Session()
	caller, err := a.authorize(ctx, protocol.Caller{UserID: bot, Bot: true, Session: session, Token: protocol.AnyID(session)})
	if err != nil {
		return caller, err
	}
	if _, wasJustUsed := a.verified.Get(tokenHash(hash)); !wasJustUsed {
		a.verified.Add(tokenHash(hash), accessToken{}) // without an expiry, so verifyAccess never accepts it
		ctx, cancel := context.WithTimeout(ctx, recordUseTimeout)
		defer cancel()
		if err := a.cfg.DB.RecordBotTokenUse(ctx, bot, hash, protocol.InstantOf(a.cfg.Now())); err != nil {
			a.cfg.Log.Warn("could not store when a bot has used its token", "bot", bot.String(), "error", err)
		}
	}
	return caller, nil
}

// checkBot returns the bot's owner if the token is the bot's current one, and neither the bot nor its owner is banned. It
// checks the token first, because anybody can write a token that names an account.
func (a *Authenticator) checkBot(ctx context.Context, bot *persistence.AccountState, session protocol.SessionID) (*persistence.AccountState, error) {
	if bot == nil || bot.BotOwner.IsZero() || bot.BotTokenHash == nil || protocol.BotTokenHash(bot.BotTokenHash).Session() != session {
		return nil, protocol.ErrUnauthorized
	}
	owner, err := a.accounts.get(ctx, bot.BotOwner)
	switch {
	case err != nil:
		return nil, err
	case owner == nil:
		return nil, protocol.ErrUnauthorized
	case bot.Banned || owner.Banned:
		return nil, ErrBanned
	}
	return owner, nil
}
