package servertest

import (
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// subject is the name of the operation, or "event NAME" or "ack NAME".
func (s appSample) subject() string {
	switch {
	case s.event != "":
		return "event " + s.event
	case s.ack != "":
		return "ack " + s.ack
	}
	return s.op.Name
}

// appDemand is what Semaphore Chat's apps need in every success of a subject.
type appDemand struct {
	status int
	within string // the path of an object, or of a list of objects; empty: the whole body
	fields string // "name" isn't absent or null, "name=JSON" has that value, "!name" is absent
}

const messageFields = "id sentAt spans attachments reactions pinned replyCount"

// appDemands has what our own API doesn't promise, or didn't in the previous release. TestReleasedAPI keeps the other fields
// required, and the other statuses as they are.
var appDemands = map[string]appDemand{
	"instance.public": {http.StatusOK, "", `apiLevel=1 maxMessageLength=20000 gifSearchEnabled=false passwordResetEnabled=false
		desktopBrowserLogin=true appBrowserLogin=true attachmentTypeCaps.imageBytes=26214400 attachmentTypeCaps.videoBytes=524288000
		attachmentTypeCaps.audioBytes=52428800 attachmentTypeCaps.documentBytes=104857600
		!passwordSignIn !oidc !encryptedDms !deviceLinkSignIn !deviceLinkNotes`}, // an app would offer these features
	"onboarding.status":        {http.StatusOK, "", "setupTokenRequired=false"},
	"member.list":              {http.StatusOK, "members", "id userId joinedAt roles"},
	"permission.mine":          {http.StatusOK, "channels", "restricted"},
	"permission.mineInChannel": {http.StatusOK, "", "restricted"},
	"user.adminGet":            {http.StatusOK, "", "hasPassword=true linked=false"},
	"storage.recount":          {http.StatusOK, "", "usedBytes"},
	"invite.accept":            {http.StatusOK, "", "joined skipped"},
	"receipt.mark":             {http.StatusOK, "", "lastReadMessageId"},
	"voice.token":              {http.StatusCreated, "", "token !soundEvents"},
	"message.list":             {http.StatusOK, "messages", messageFields},
	"message.listGroup":        {http.StatusOK, "messages", messageFields},
	"thread.list":              {http.StatusOK, "replies", messageFields},
	"event newMessage":         {0, "message", messageFields},
	"event newDirectMessage":   {0, "message", messageFields},
	"event updateMessage":      {0, "message", messageFields},
	"event newThreadReply":     {0, "reply", messageFields},
}

// TestSemaphoreAnswers checks appDemands or, for "make semaphore-check", the schemas that Semaphore Chat publishes.
func TestSemaphoreAnswers(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	if dir := os.Getenv("ROOKERY_TEST_SEMAPHORE_SCHEMAS"); dir != "" {
		checkPublishedSchemas(t, dir)
		return
	}
	samples := walkAsApp(t, func(r row) bool { return appDemands[r.name].status != 0 })
	if name := gjson.Get(samples[0].body, "name").Str; name != "Rookery" {
		t.Errorf("before its setup, the server calls itself %q", name)
	}
	samples = slices.DeleteFunc(samples, func(s appSample) bool { return s.status >= http.StatusBadRequest })
	for subject, demand := range appDemands {
		objects := 0
		for _, s := range samples {
			if s.subject() == subject {
				objects += demand.check(t, s)
			}
		}
		if objects == 0 {
			t.Errorf("%s: the walk has no example", subject)
		}
	}
}

// check returns how many objects it has checked.
func (d appDemand) check(t *testing.T, s appSample) int {
	t.Helper()
	part := gjson.Parse(s.body)
	if d.within != "" {
		part = part.Get(d.within)
	}
	if s.status != d.status || part.Type == gjson.Null {
		t.Errorf("%s: got %s, want %d with %q", s.subject(), s.answer, d.status, d.within)
	}
	objects := part.Array() // an object becomes a list of one
	for _, object := range objects {
		for field := range strings.FieldsSeq(d.fields) {
			name, want, hasValue := strings.Cut(field, "=")
			name, mustBeAbsent := strings.CutPrefix(name, "!")
			got := object.Get(name)
			if mustBeAbsent && got.Exists() || !mustBeAbsent && got.Type == gjson.Null || hasValue && got.Raw != want {
				t.Errorf("%s: want %s in %s", s.subject(), field, object.Raw)
			}
		}
	}
	return len(objects)
}
