package protocol

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"strconv"
	"strings"
)

// A bot's token has three parts, joined by dots:
//
//  1. Its ID in the Discord API, as decimal digits in base64. Some Discord libraries read it from there.
//  2. "rook", by which scanners for leaked secrets can find it.
//  3. Its UserID and botSecretSize random bytes, in base64.
const (
	botTokenMark  = ".rook."
	botSecretSize = 32
)

// BotTokenHash is the SHA-256 of a bot's token.
type BotTokenHash [sha256.Size]byte

// Session returns the ID of the login that the token stands for.
func (h BotTokenHash) Session() SessionID { return SessionID(h[:len(SessionID{})]) }

// NewBotToken returns a random token for a bot.
func NewBotToken(bot UserID, snowflake int64) (string, BotTokenHash) {
	secret := make([]byte, botSecretSize)
	_, _ = rand.Read(secret) // never fails
	encode := base64.RawURLEncoding.EncodeToString
	token := encode(strconv.AppendInt(nil, snowflake, 10)) + botTokenMark + encode(append(bot[:], secret...))
	return token, sha256.Sum256([]byte(token))
}

// ParseBotToken returns the bot that a token names, and its hash. The token may begin with "Bot ". It is valid only if
// the bot has that hash. isBotToken is false for a text of another form.
func ParseBotToken(token string) (bot UserID, hash BotTokenHash, isBotToken bool) {
	token = strings.TrimPrefix(token, "Bot ")
	_, encoded, hasMark := strings.Cut(token, botTokenMark)
	if !hasMark {
		return bot, hash, false
	}
	secret, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || len(secret) != len(bot)+botSecretSize {
		return bot, hash, false
	}
	return UserID(secret[:len(bot)]), sha256.Sum256([]byte(token)), true
}
