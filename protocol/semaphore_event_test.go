package protocol

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestSemaphoreForm(t *testing.T) {
	const span = `{"id":"s","messageId":"m","position":0,"type":"PLAINTEXT","text":"\"id\":null,] }","userId":null}`
	const short, withNull = `{"type":"PLAINTEXT","text":"\"id\":null,] }"}`, `{"type":"PLAINTEXT","text":"\"id\":null,] }","userId":null}`
	const user = `"01900000-0000-7000-8000-000000000001"`
	for _, c := range []struct{ ours, want string }{
		{
			`newMessage {"message":{"id":"m","authorId":null,"editedAt":null,"spans":[` + span + `,` + span + `],"extra":{}}}`,
			`newMessage {"message":{"id":"m","authorId":null,"spans":[` + short + `,` + short + `]}}`,
		},
		{
			`newThreadReply {"reply": {"searchText": null, "replyTo": {"id": "q", "spans": [ ` + span + ` ]}}, "parentMessageId": "p"}`,
			`newThreadReply {"reply":{"replyTo":{"id":"q","spans":[` + short + `]}},"parentMessageId":"p"}`,
		},
		{
			`newDirectMessage {"message":{"spans":[],"attachments":[{"id":"f","width":null}]},"sender":{"user":{}}}`,
			`newDirectMessage {"message":{"spans":[],"attachments":[{"id":"f","width":null}]}}`,
		},
		{
			`updateMessage {"message":{"pinnedAt":null,"searchText":"x","spans":[` + span + `]}}`,
			`updateMessage {"message":{"pinnedAt":null,"spans":[` + withNull + `]}}`,
		},
		{`userOnline {"userId":` + user + `,"username":"ada"}`, `userOnline {"status":"online","userId":` + user + `}`},
		{`userOnline {"userId":` + user + `,"availability":"dnd"}`, `userOnline {"status":"online","userId":` + user + `}`},
		{`userOnline {"userId":` + user + `,"availability":"idle"}`, `userOnline {"status":"idle","userId":` + user + `}`},
		{`blockUpdated {"userId":` + user + `,"blocked":false}`, `userBlocksChanged {"blocked":false,"blockedUserId":` + user + `}`},
		{`userKicked {"userId":` + user + `}`, `userKicked {"userId":` + user + `}`},
		{`userKicked {"left":true}`, `memberLeftCommunity {"left":true}`},
		{`roleMembersChanged {}`, `roleUpdated {}`},
	} {
		name, payload, _ := strings.Cut(c.ours, " ")
		if name, got := SemaphoreForm(name, []byte(payload)); name+" "+string(got) != c.want {
			t.Errorf("%s:\ngot  %s %s\nwant %s", c.ours, name, got, c.want)
		}
	}
}

// One of our events with such a name would reach no client of ours.
func TestSemaphoreEventsHaveTheirOwnNames(t *testing.T) {
	for name := range semaphoreOnly {
		if _, isOurs := eventPayloads[name]; isOurs {
			t.Errorf("%s is also defined with DefineEvent", name)
		}
	}
}

func FuzzShortenMessage(f *testing.F) {
	f.Add(`{"message":{"id":null,"spans":[{"id":1,"text":"\""}, {}],"replyTo":null},"spans":7}`)
	f.Fuzz(func(t *testing.T, payload string) {
		if _, got := shortenNewMessage("", []byte(payload)); json.Valid([]byte(payload)) && !json.Valid(got) {
			t.Errorf("%s became %s", payload, got)
		}
	})
}
