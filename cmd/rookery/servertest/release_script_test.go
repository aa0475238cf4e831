package servertest

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/protocol"
)

// A script performs the steps of files in testdata/release in a scene. Each line is one step:
//
//	USER OPERATION [NAME=PATH …] [JSON]      a user of the scene calls an operation
//	USER METHOD /ROUTE [NAME=PATH …] [JSON]  a request to Discord's API
//	USER upload TYPE [NAME=PATH …] JSON      an upload of an image, of audio, or of a "unique" image
//	USER call ROOM                           the user enters the call of a channel, or of "dm"
//	USER hangUp                              and leaves it
//	USER connect                             a bot connects to the gateway
//	USER await EVENT [NAME=PATH …]           it skips to the next such dispatch that has these values
//
// NAME=PATH stores a value of the answer as $NAME. A read is repeated until its answer has these values. If there is a
// variable $USER.token, the user sends that token.
type script struct {
	*scene
	t       *testing.T
	gateway *gatewaytest.Client
	room    *lksdk.Room
	shapes  shapes // of Discord's answers and dispatches
}

type scriptStep struct {
	line, user, verb, object, body string
	captures                       []string
}

var stepPattern = regexp.MustCompile(`^(\w+) +(\S+)(?: +(/\S+|\w+))?((?: +[\w.]+=\S+)*)(?: +([{\[].*))?$`)

func newScript(t *testing.T, s *scene) *script {
	s.vars["me.token"] = s.token
	return &script{scene: s, t: t, shapes: shapes{kinds: map[string]string{}}}
}

func (s *script) steps(file string) (steps []scriptStep) {
	text, err := os.ReadFile(filepath.Join("testdata", "release", file))
	if err != nil {
		s.t.Fatal(err)
	}
	for line := range strings.SplitSeq(string(text), "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		m := stepPattern.FindStringSubmatch(line)
		if m == nil {
			s.t.Fatalf("%s has a malformed line: %s", file, line)
		}
		steps = append(steps, scriptStep{line, m[1], m[2], m[3], m[5], strings.Fields(m[4])})
	}
	return steps
}

func (s *script) run(file string) {
	for _, step := range s.steps(file) {
		await(s.t, step.line, func() bool {
			got := s.perform(step)
			if got.status >= http.StatusMultipleChoices {
				s.t.Fatalf("%s: %s", step.line, got)
			}
			isComplete := s.capture(step, got.body)
			if op := operationNamed(step.verb); !isComplete && (op == nil || op.Method != http.MethodGet) {
				s.t.Fatalf("%s: a value is missing in %s", step.line, got)
			}
			return isComplete
		})
	}
}

func (s *script) capture(step scriptStep, body string) (isComplete bool) {
	for _, capture := range step.captures {
		name, path, _ := strings.Cut(capture, "=")
		if s.vars[name] = gjson.Get(body, s.expand(path)).String(); s.vars[name] == "" {
			return false
		}
	}
	return true
}

func (s *script) perform(step scriptStep) answer {
	n, token := s.stage.nodes[0], s.tokenOf(step.user)
	switch step.verb {
	case "connect":
		s.gateway = gatewaytest.Connect(s.t, n.url(), token, allButPresences)
		return s.addDispatch(s.gateway.Ready)
	case "await":
		list := s.gateway.Until(func(m gatewaytest.Message) bool { return m.Name == step.object && s.capture(step, string(m.Data)) })
		return s.addDispatch(list[len(list)-1])
	case "call":
		room, path := s.vars[step.object], operationNamed("voice.token").Path
		if step.object == "dm" {
			path = operationNamed("voice.tokenGroup").Path
		}
		s.room, _ = voiceUser{s.vars[step.user], n.api().WithToken(token)}.enterCall(s.t, path, room)
		return answer{status: http.StatusOK}
	case "hangUp":
		s.room.Disconnect()
		return answer{status: http.StatusOK}
	case "upload":
		name, mimeType, content := "photo.png", "image/png", smallPNG(s.t)
		switch step.object {
		case "audio":
			name, mimeType, content = "horn.wav", "audio/wav", silentWAV(1)
		case "unique":
			content, _ = uniqueImage(s.t)
		}
		return uploader{s.t, n, token}.try(name, mimeType, bytes.NewReader(content), s.fill(s.t, step.body))
	}
	if op := operationNamed(step.verb); op != nil {
		return call{op, s.fill(s.t, cmp.Or(step.body, "{}"))}.send(s.t, n, token)
	}
	got := sendJSON(s.t, step.verb, n.url()+discordPrefix+s.expand(step.object), s.expand(step.body), "Authorization: Bot "+token)
	s.shapes.add(step.verb+step.object, []byte(got.body))
	return got
}

func (s *script) addDispatch(m gatewaytest.Message) answer {
	s.shapes.add(m.Name, m.Data)
	return answer{http.StatusOK, string(m.Data)}
}

func (s *script) tokenOf(user string) string {
	if s.vars[user+".token"] == "" {
		s.vars[user+".token"] = s.stage.token(s.t, s.id(user), newID())
	}
	return s.vars[user+".token"]
}

func (s *script) expand(text string) string {
	return variable.ReplaceAllStringFunc(text, func(name string) string { return cmp.Or(s.vars[name[1:]], name) })
}

// operationNamed returns nil for an unknown name.
func operationNamed(name string) *protocol.Operation {
	all := protocol.Operations()
	if i := slices.IndexFunc(all, func(op *protocol.Operation) bool { return op.Name == name }); i >= 0 {
		return all[i]
	}
	return nil
}

// sendJSON sends a request. A header has the form "Name: value".
func sendJSON(t *testing.T, method, url, body string, headers ...string) answer {
	t.Helper()
	req, err := http.NewRequestWithContext(within(t), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	for _, line := range headers {
		name, value, _ := strings.Cut(line, ": ")
		req.Header.Set(name, value)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return answer{res.StatusCode, string(text)}
}
