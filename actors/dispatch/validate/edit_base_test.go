package validate

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

var testIDs = strings.NewReplacer("$1", "01900000-0000-7000-8000-000000000001", "$2", "01900000-0000-7000-8000-000000000002")

func decodeEdit(op *protocol.Operation, body string) protocol.CommandParts {
	id := testIDs.Replace("$1")
	path := map[string]string{"id": id, "communityId": id, "roleId": id, "ruleId": id, "eventId": id, "slug": "a"}
	in := protocol.Input{Path: path, Body: []byte(testIDs.Replace(body))}
	return NewDecoder(op).Decode(protocol.Caller{}, in).Command.(protocol.AnyCommand).Parts()
}

func TestMergeWithBase(t *testing.T) {
	t.Parallel()
	channel, role, forum := &protocol.ChannelUpdate.Operation, &protocol.RoleUpdate.Operation, &protocol.ForumUpdate.Operation
	const provider = `"name":"A","issuer":"discord","clientId":"a","enabled":true,"allowsRegistration":true`
	const mapping = `{"claim":"c","value":"a","roleId":"$1"`
	for _, c := range []struct {
		name         string
		op           *protocol.Operation
		sent, stored string
		want         string // the equivalent request without a base
		conflict     string
	}{
		{"no base", channel, `{"name":"b"}`, `{"name":"c"}`, `{"name":"b"}`, ""},
		{"changed here", channel, `{"name":"b","base":{"name":"a"}}`, `{"name":"a"}`, `{"name":"b"}`, ""},
		{"changed there", channel, `{"name":"a","base":{"name":"a"}}`, `{"name":"c"}`, `{}`, ""},
		{"changed alike", channel, `{"name":"b","base":{"name":"a"}}`, `{"name":"b"}`, `{"name":"b"}`, ""},
		{"changed differently", channel, `{"name":"b","base":{"name":"a"}}`, `{"name":"c"}`, "", `{"name":"c"}`},
		{"stale switch", channel, `{"isPrivate":false,"base":{"isPrivate":false}}`, `{"isPrivate":true}`, `{}`, ""},
		{"not in the base", channel, `{"isPrivate":true,"base":{}}`, `{}`, `{"isPrivate":true}`, ""},
		{"only in the base", channel, `{"base":{"topic":"a"}}`, `{"topic":"c"}`, `{}`, ""},
		{"empty values", channel, `{"topic":"b","base":{"topic":""}}`, `{"topic":null}`, `{"topic":"b"}`, ""},
		{"removed here", channel, `{"topic":null,"base":{"topic":"a"}}`, `{"topic":"c"}`, "", `{"topic":"c"}`},
		{"removed there", channel, `{"topic":"b","base":{"topic":"a"}}`, `{}`, "", `{"topic":null}`},
		{"Semaphore's actions", role, `{"actions":["KICK_USER","SPEAK"],"baseActions":["KICK_USER","VIDEO"]}`,
			`{"actions":["VIDEO","BAN_USER"]}`, `{"actions":["BAN_USER","SPEAK"]}`, ""},
		{"Semaphore's unchanged style", role, `{"colour":null,"baseColour":null,"hoist":true,"baseHoist":true}`,
			`{"color":"#ff0000"}`, `{}`, ""},
		{"Semaphore's color", role, `{"colour":"#00ff00","baseColour":"#FF0000"}`, `{"color":"#ff0000"}`, `{"color":"#00ff00"}`, ""},
		{"Semaphore's conflict", role, `{"colour":"#00ff00","baseColour":null}`, `{"color":"#ff0000"}`, "", `{"color":"#ff0000"}`},
		{"list too short", &protocol.InstanceRoleUpdate.Operation, `{"actions":["READ_USER"],"baseActions":["READ_USER","BAN_USER"]}`,
			`{"actions":["BAN_USER"]}`, "", `{"actions":["BAN_USER"]}`},
		{"part of a rule", &protocol.AutoModUpdate.Operation, `{"rule":{"words":["a","b"],"alert":false},"base":{"rule":{"words":["a"]}}}`,
			`{"rule":{"name":"A","block":true,"alert":true,"words":["a","c"]}}`,
			`{"rule":{"name":"A","block":true,"words":["a","c","b"]}}`, ""},
		{"different tags", forum, `{"tags":[{"id":"$1","name":"b"}],"base":{"tags":[{"id":"$1","name":"a"}]}}`,
			`{"tags":[{"id":"$1","name":"a"},{"id":"$2","name":"c"}]}`, `{"tags":[{"id":"$1","name":"b"},{"id":"$2","name":"c"}]}`, ""},
		{"deleted tag", forum, `{"tags":[{"id":"$1","name":"b"}],"base":{"tags":[{"id":"$1","name":"a"}]}}`,
			`{"tags":[]}`, "", `{"tags":[]}`},
		{"ordered list", &protocol.ApplicationConfigure.Operation, `{"required":true,"questions":["b"],"base":{"questions":["a"]}}`,
			`{"questions":["c"]}`, "", `{"questions":["c"]}`},
		{"absent location", &protocol.ScheduledEventUpdate.Operation, `{"channelId":"$2","base":{"channelId":null}}`,
			`{"location":"Pier"}`, `{"channelId":"$2"}`, ""},
		{"mapping deleted there", &protocol.SSOProviderSave.Operation,
			`{` + provider + `,"roleMappings":[` + mapping + `}],"base":{"roleMappings":[` + mapping + `,"communityId":"$2"}]}}`,
			`{"requiredClaim":"c"}`, `{` + provider + `,"requiredClaim":"c","roleMappings":[]}`, ""},
	} {
		got := decodeEdit(c.op, c.sent)
		if got.Invalid != nil {
			t.Errorf("%s: %v", c.name, got.Invalid)
		}
		err := got.Base.Merge(got.Req, json.RawMessage(testIDs.Replace(c.stored)))
		if c.conflict != "" {
			refusal, _ := errors.AsType[*protocol.Error](err)
			if !protocol.HasReason(err, protocol.ReasonEditConflict) || string(refusal.Details.Current) != c.conflict {
				t.Errorf("%s: got %+v, want a conflict with %s", c.name, refusal, c.conflict)
			}
			continue
		}
		gotJSON, _ := json.Marshal(got.Req)
		wantJSON, _ := json.Marshal(decodeEdit(c.op, c.want).Req)
		if err != nil || string(gotJSON) != string(wantJSON) {
			t.Errorf("%s: got %s and %v, want %s", c.name, gotJSON, err, wantJSON)
		}
	}
}

func TestInvalidBase(t *testing.T) {
	t.Parallel()
	if got := decodeEdit(&protocol.ChannelUpdate.Operation, `{"name":"b","base":"a"}`); got.Invalid == nil {
		t.Error("a text is accepted as the base")
	}
	got := decodeEdit(&protocol.ChannelUpdate.Operation, `{"name":"b","base":{"name":1}}`)
	if err := got.Base.Merge(got.Req); !protocol.HasCode(err, protocol.CodeInvalid) {
		t.Errorf("a number as the base of a name: got %v", err)
	}
}

// The actor on an older node would replace a whole rule by its changed part.
func TestBaseWaitsForUpgrade(t *testing.T) {
	t.Parallel()
	decoder := NewDecoder(&protocol.AutoModUpdate.Operation)
	for body, want := range map[string]protocol.Revision{`{"rule":{}}`: 0, `{"rule":{},"base":{}}`: protocol.BaseRevision} {
		if got := protocol.RevisionNeededBy(decoder.Decode(protocol.Caller{}, protocol.Input{Body: []byte(body)}).Command); got != want {
			t.Errorf("%s needs revision %d, want %d", body, got, want)
		}
	}
}
