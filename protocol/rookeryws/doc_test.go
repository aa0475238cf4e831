package rookeryws

import (
	"fmt"
	"os"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol"
)

// manual returns the description of the protocol. Examples and tables start with a tab.
func manual(t *testing.T) string {
	t.Helper()
	source, err := os.ReadFile("../../deploy/docs/native-protocol.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(source)
}

func TestManualListsCloseCodes(t *testing.T) {
	t.Parallel()
	described := map[ws.StatusCode]string{}
	for _, m := range regexp.MustCompile(`(?m)^\t(\d{4})  (.*)`).FindAllStringSubmatch(manual(t), -1) {
		code, err := strconv.Atoi(m[1])
		if err != nil {
			t.Fatal(err)
		}
		described[ws.StatusCode(code)] = m[2]
	}
	for code := ws.StatusCode(1000); code < 5000; code++ {
		reason := CloseReason(code)
		switch line, found := described[code]; {
		case reason == "" && found:
			t.Errorf("the manual describes close code %d, which the server does not send", code)
		case reason != "" && !found:
			t.Errorf("the manual does not describe close code %d", code)
		case !strings.HasPrefix(line, reason):
			t.Errorf("close code %d means %q, the manual says %q", code, reason, line)
		}
	}
}

func TestManualListsOperations(t *testing.T) {
	t.Parallel()
	text := manual(t)
	for _, op := range []string{OpHello, OpPing, OpAck, OpFocus, OpTypingStart, OpTypingStop, OpPresence, OpWindow} {
		if !regexp.MustCompile(`(?m)^\t` + regexp.QuoteMeta(op) + `\s`).MatchString(text) {
			t.Errorf("the manual does not describe the operation %s", op)
		}
	}
}

func TestManualStatesLimitsAndNames(t *testing.T) {
	t.Parallel()
	text := manual(t)
	for _, part := range []string{
		fmt.Sprintf("at most %d messages per channel or group", protocol.MaxOverviewUnread),
		Subprotocol, SubprotocolV2,
		fmt.Sprintf("%d bytes towards the server", MaxFrame), fmt.Sprintf("within %.0f seconds", HelloTimeout.Seconds()),
		fmt.Sprintf("at most %d members", MaxWindow), fmt.Sprintf("at most %d channels", MaxFocus), fmt.Sprintf("(at most %d)", MaxResumeAt),
		string(ResetExpired), string(ResetOverflow), string(ResetUnknown), `mode "` + string(ModeAll) + `"`, `mode "` + string(ModeFocused) + `"`,
	} {
		if !strings.Contains(text, part) {
			t.Errorf("the manual does not say %q", part)
		}
	}
}

// TestManualRequests checks that the requests in the examples decode and have all required fields.
func TestManualRequests(t *testing.T) {
	t.Parallel()
	for _, m := range regexp.MustCompile(`\tC (\{.*\})`).FindAllStringSubmatch(manual(t), -1) {
		r, err := DecodeRequest([]byte(m[1]))
		if err != nil {
			t.Errorf("%s: %v", m[1], err)
			continue
		}
		if r.Op == OpHello {
			if _, err := DecodeHello(r.D); err != nil {
				t.Errorf("%s: %v", m[1], err)
			}
		}
		for _, name := range requiredFields(r.Op) {
			if !strings.Contains(string(r.D), `"`+name+`":`) {
				t.Errorf("%s has no %s", m[1], name)
			}
		}
	}
}

// TestManualFrames checks that the code writes the same frames as the examples.
func TestManualFrames(t *testing.T) {
	t.Parallel()
	text := manual(t)
	for _, frame := range []string{
		string(AppendResumed(nil, "s_..", 17)), string(AppendReset(nil, ResetExpired)), PongFrame,
		string(EncodePage(7, &protocol.CompressedPage{Counts: []int{512, 2, 40}, Mine: []int{0, 2}})),
		string(AppendUnnumbered(nil, "presence.window", []byte(`{"communityId":"<id>","online":["<id>"],"offline":["<id>"]}`))),
		string(AppendUnnumbered(nil, "presence.count", []byte(`{"communityId":"<id>","online":7}`))),
		string(AppendEventTail(AppendEventHead(nil, 4712), Event{Name: "newMessage", Stream: "channel:<id>", Epoch: 3, Seq: 42, Rev: 17, D: []byte(`{"message":{}}`)})),
		string(AppendEventTail(AppendEventHead(nil, 4713), Event{Name: "reactionAdded", Stream: "channel:<id>", Epoch: 3, Seq: -1, Rev: 18, D: []byte(`{}`)})),
		string(AppendEventTail(AppendEventHead(nil, 8), Event{Name: "unread", Stream: "channel:<id>", Seq: -1, D: []byte(`{"lastSeq":90,"unread":3,"mentions":1}`)})),
	} {
		if !strings.Contains(text, frame) {
			t.Errorf("the manual has no example %s", frame)
		}
	}
}

// requiredFields returns the fields that a request for an operation must have.
func requiredFields(op string) (names []string) {
	for _, row := range protocol.Operations() {
		if row.Name != op {
			continue
		}
		for _, f := range reflect.VisibleFields(row.Request()) {
			if rule := f.Tag.Get("rule"); rule != "" && !strings.Contains(rule, "optional") {
				names = append(names, f.Tag.Get("json"))
			}
		}
	}
	return names
}
