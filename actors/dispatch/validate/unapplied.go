package validate

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/unapplied"
)

var sealed = unapplied.Field{Name: "sealed", Restricts: unapplied.IsSet, Feature: "encrypted messages"}

// unappliedFields are the restrictions that clients of Semaphore Chat can ask for, and that our operations lack.
var unappliedFields = map[*protocol.Operation][]unapplied.Field{
	&protocol.MessageSend.Operation: {sealed},
	&protocol.DirectSend.Operation:  {sealed},
	&protocol.MessageEdit.Operation: {sealed},

	&protocol.InstanceUpdate.Operation: {{Name: "encryptedDms", Restricts: unapplied.IsOn, Feature: "encrypted DMs"}},
	&protocol.AppearanceUpdate.Operation: {
		{Name: "keepVoiceOutOfReplays", Restricts: unapplied.IsOn, Feature: "keeping your voice out of others' replays"},
	},
}

// unappliedFailures returns an error if a body asks for one of the restrictions.
func unappliedFailures(body []byte, fields []unapplied.Field) []protocol.FieldError {
	f := unapplied.Find(body, fields)
	if f == nil {
		return nil
	}
	return []protocol.FieldError{{Field: f.Name, Rule: "isSupported", Message: f.Refusal()}}
}
