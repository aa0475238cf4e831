package dispatchtest

import (
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Ids for requests.
const (
	SomeUUID = "0b9e6c1a-3f4d-4b7e-9a55-0c6f2f1f9a10"
	NoUUID   = "5d3a7f0e-84c1-4c2b-b6a7-1e9d40c83b52" // nothing has this id
)

// samples are valid requests of some operations. Sample generates requests of the other operations.
var samples = map[string]string{
	"message.send": `{"channelId":"` + SomeUUID + `","spans":[{"type":"PLAINTEXT","text":"hello"},{"type":"USER_MENTION","text":"@a","userId":"` + SomeUUID +
		`"}],"attachments":["` + SomeUUID + `"],"pendingAttachments":1,"nonce":"n-1"}`,
	"message.edit":     `{"id":"` + SomeUUID + `","spans":[{"type":"PLAINTEXT","text":"hello"}],"attachments":[]}`,
	"message.list":     `{"channelId":"` + SomeUUID + `","limit":25,"continuationToken":"` + SomeUUID + `","direction":"newer"}`,
	"reaction.add":     `{"messageId":"` + SomeUUID + `","emoji":"😀"}`,
	"reaction.remove":  `{"messageId":"` + SomeUUID + `","emoji":"😀"}`,
	"community.create": `{"name":"n","description":"d","avatar":null,"banner":"` + SomeUUID + `"}`,
	"channel.create":   `{"communityId":"` + SomeUUID + `","name":"n","type":"TEXT","isPrivate":false,"position":1,"slowmodeSeconds":5}`,
	"member.add":       `{"communityId":"` + SomeUUID + `","userId":"` + SomeUUID + `"}`,
	"invite.create":    `{"maxUses":5,"validUntil":"2030-01-02T03:04:05Z","communityIds":["` + SomeUUID + `"]}`,
	"invite.public":    `{"code":"welcome-12345678"}`,
	"user.register":    `{"code":"c","username":"ada","password":"longenough","email":"a@b.test"}`,
	"user.ban":         `{"id":"` + SomeUUID + `","banned":true}`,
	"onboarding.setup": `{"adminUsername":"ada","adminPassword":"longenough","adminEmail":"a@b.test","instanceName":"n","instanceDescription":"d","defaultCommunityName":"g","createDefaultCommunity":true,"setupToken":"t"}`,
	"presence.get":     `{"userId":"` + SomeUUID + `"}`,
}

// Sample returns a request of an operation, as sockets send it. If samples has none, each field is SomeUUID.
func Sample(op *protocol.Operation) string {
	if s := samples[op.Name]; s != "" {
		return s
	}
	fields := map[string]string{}
	for i := range op.Request().NumField() {
		name, _, _ := strings.Cut(op.Request().Field(i).Tag.Get("json"), ",")
		fields[name] = SomeUUID
	}
	b, _ := json.Marshal(fields)
	return string(b)
}

// HostileValues are JSON values that often cause errors.
var HostileValues = []string{
	`null`, `true`, `0`, `-1`, `1.5`, `1e308`, `1e999`, `-0`, `9007199254740993`, `99999999999999999999`, `""`, `" "`, `"\u0000"`, `"\ud800"`,
	`"a\u0000b"`, `[]`, `[null]`, `[[]]`, `[{}]`, `{}`, `{"a":1}`, `"00000000-0000-0000-0000-000000000000"`, `"` + SomeUUID + `"`, `"2030-01-01"`, `"0000-00-00"`,
	`"-271821-04-20T00:00:00.000Z"`, `8.64e15`, `-8.64e15`, `"` + strings.Repeat("x", 5000) + `"`, `"` + strings.Repeat("\u2764\uFE0F", 40) + `"`, `{"type":"PLAINTEXT","text":"x"}`,
	`[{"type":"PLAINTEXT","text":"\u0000"}]`, `[{"type":"USER_MENTION","userId":5}]`, `"'; DROP TABLE message; --"`, `"\\u0000"`, `"constructor"`, `"%00"`,
}
