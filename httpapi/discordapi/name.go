package discordapi

import (
	"errors"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// naming describes names that are unique here, but not on Discord.
type naming struct {
	separator string // before the number that makes a name unique
	maxLength int
}

var (
	channelNaming = naming{"-", 100}
	roleNaming    = naming{" ", 50}
	emojiNaming   = naming{"_", protocol.MaxEmojiName}
)

// maxNameAttempts bounds how often other requests may take a name first.
const maxNameAttempts = 25

// use calls attempt with the wanted name, or else with that name and the lowest number that makes it free.
func (n naming) use(wanted string, taken []string, attempt func(name string) error) (err error) {
	for number, attempts := 1, 0; attempts < maxNameAttempts; number++ {
		var suffix string
		if number > 1 {
			suffix = n.separator + strconv.Itoa(number)
		}
		runes := []rune(wanted)
		name := string(runes[:min(len(runes), n.maxLength-len(suffix))]) + suffix
		if slices.Contains(taken, name) {
			continue
		}
		attempts++
		if err = attempt(name); !hasReason(err, protocol.ReasonChannelNameTaken, protocol.ReasonRoleNameTaken,
			protocol.ReasonRoleNameReserved, protocol.ReasonEmojiNameTaken) {
			break
		}
	}
	return err
}

func hasReason(err error, reasons ...protocol.Reason) bool {
	e, isOurs := errors.AsType[*protocol.Error](err)
	return isOurs && slices.Contains(reasons, e.Reason)
}

// unless returns nil in place of an error which says that the request has nothing left to do.
func unless(reason protocol.Reason, err error) error {
	if hasReason(err, reason) {
		return nil
	}
	return err
}
