package conversation

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestWithoutAttachFiles(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	alice, conv := env.users[0], env.newChannel(t)
	m := conv.sendWithUploads(alice, 2)
	kept, file := env.file(t, alice, m.ID), env.file(t, alice, m.ID)
	errorOf := func(_ any, err error) error { return err }
	if err := errorOf(do(conv, (*State).addAttachment, by(alice), protocol.AddAttachment{ID: m.ID, FileID: &kept})); err != nil {
		t.Fatal(err)
	}
	conv.rules.withheld = map[protocol.UserID]protocol.ActionSet{alice: protocol.NewActionSet(protocol.ActionAttachFiles)}
	withFile, withUpload := conv.sendRequest("file"), conv.sendRequest("upload")
	withFile.Attachments, withUpload.PendingAttachments = []protocol.FileID{file}, new(1)
	for name, err := range map[string]error{
		"send":     errorOf(do(conv, (*State).sendMessage, by(alice), withFile)),
		"announce": errorOf(do(conv, (*State).sendMessage, by(alice), withUpload)),
		"upload":   errorOf(do(conv, (*State).checkUploadForMessage, by(alice), protocol.UploadForMessage{MessageID: m.ID})),
		"add":      errorOf(do(conv, (*State).addAttachment, by(alice), protocol.AddAttachment{ID: m.ID, FileID: &file})),
		"edit":     errorOf(do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Attachments: &[]protocol.FileID{kept, file}})),
	} {
		if !errors.Is(err, protocol.ErrForbidden) {
			t.Errorf("%s: %v", name, err)
		}
	}
	edit := protocol.EditMessage{ID: m.ID, Spans: new(text("edited")), Attachments: &[]protocol.FileID{kept}}
	if err := errorOf(do(conv, (*State).editMessage, by(alice), edit)); err != nil || len(conv.storedMessage(m.ID).Attachments) != 1 {
		t.Errorf("an edit that keeps a file: %v", err)
	}
}

func TestWithoutMentionEveryone(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	alice, conv := env.users[0], env.newChannel(t)
	role := protocol.NewID[protocol.RoleID]()
	req := conv.sendRequest("")
	req.Spans = []protocol.SpanInput{
		{Type: protocol.SpanSpecial, SpecialKind: new(protocol.SpecialHere)},
		{Type: protocol.SpanRole, Text: new("@Crew"), RoleID: new(role.String())},
	}
	if _, err := do(conv, (*State).sendMessage, by(alice), req); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	if spans := conv.storedMessage(req.ID).Spans; spans[0].SpecialKind == nil || protocol.ValueOr(spans[1].RoleID, protocol.RoleID{}) != role {
		t.Errorf("with the permission: %+v", spans)
	}
	conv.rules.withheld = map[protocol.UserID]protocol.ActionSet{alice: protocol.NewActionSet(protocol.ActionMentionEveryone)}
	edited := req.ID
	req.ID = newMessageID()
	_, errEdit := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: edited, Spans: &req.Spans})
	if _, err := do(conv, (*State).sendMessage, by(alice), req); err != nil || errEdit != nil {
		t.Fatal(err, errEdit)
	}
	conv.flush()
	for _, id := range []protocol.MessageID{edited, req.ID} {
		if spans := conv.storedMessage(id).Spans; spans[0].SpecialKind != nil || spans[1].AliasID != nil || spans[1].RoleID != nil ||
			*spans[0].Text+*spans[1].Text != "@here@Crew" {
			t.Errorf("without the permission: %+v", spans)
		}
	}
}
