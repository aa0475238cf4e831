package apidocs

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs/description"
	"github.com/rookery-chat/rookery/protocol"
)

// sentenceEnd matches the end of a sentence that another one follows.
var sentenceEnd = regexp.MustCompile(`[.?]\s+[^a-z]`)

func firstSentence(text string) string {
	if at := sentenceEnd.FindStringIndex(text); at != nil {
		return text[:at[0]+1]
	}
	return text
}

func summaryOf(op *protocol.Operation) string {
	return cmp.Or(firstSentence(description.Operation(op.Name)), op.Name)
}

// explain says what an operation does, who may call it, and how often.
func explain(op *protocol.Operation, limits string) string {
	text := description.Operation(op.Name)
	if op.OwnersOnly {
		text += " Only for owners of the instance."
	} else if op.Permission != protocol.ActionNone {
		text += fmt.Sprintf(" Needs the permission %s.", op.Permission)
	}
	if op.AcceptsBase() {
		text += " Accepts `base`, which keeps the changes of others."
	}
	if op.Reauth {
		text += " Needs a recent `session.reauthenticate`."
	}
	if op.BotsOnly {
		text += " Only for bots."
	} else if !op.AllowsBots() && !op.Public {
		text += " Not for bots."
	}
	if limits != "" {
		text += " Limits: " + limits + "."
	}
	return strings.TrimSpace(text)
}
