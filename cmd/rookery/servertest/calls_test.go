package servertest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// call is a request of an operation. Its input has path, query and body fields together, as the
// native protocol sends them.
type call struct {
	op    *protocol.Operation
	input map[string]any
}

// answer is the response to a call.
type answer struct {
	status int
	body   string
}

func (a answer) String() string { return fmt.Sprint(a.status, " ", a.body) }

var variable = regexp.MustCompile(`\$[a-zA-Z]+(\.[a-z]+)?`)

// fill replaces the variables in a request by the scene's values. $new becomes a unique text.
func (s *scene) fill(t *testing.T, request string) map[string]any {
	t.Helper()
	filled := variable.ReplaceAllStringFunc(request, func(name string) string {
		if name == "$new" {
			return newID().String()[:8]
		}
		v, ok := s.vars[name[1:]]
		if !ok {
			t.Fatalf("the scene has no variable %s", name)
		}
		return v
	})
	input := map[string]any{}
	if err := json.Unmarshal([]byte(filled), &input); err != nil {
		t.Fatalf("request %s: %v", filled, err)
	}
	return input
}

// rest sends the call over REST.
func (c call) rest(ctx context.Context, n *node, token string) (answer, error) {
	path, query, body := c.op.Path, url.Values{}, map[string]any{}
	tags := map[string]reflect.StructTag{}
	for i := range c.op.Request().NumField() {
		f := c.op.Request().Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		tags[name] = f.Tag
	}
	for name, v := range c.input {
		switch {
		case tags[name].Get("path") != "":
			path = strings.ReplaceAll(path, "{"+tags[name].Get("path")+"}", url.PathEscape(fmt.Sprint(v)))
		case tags[name].Get("query") != "":
			query.Set(tags[name].Get("query"), fmt.Sprint(v))
		default:
			body[name] = v
		}
	}
	if len(query) > 0 {
		path += "?" + query.Encode()
	}
	var content io.Reader
	contentType := "application/json"
	if c.op.Multipart != "" {
		content, contentType = multipartBody(c.op.Multipart, body)
	} else if len(body) > 0 {
		raw, err := json.Marshal(body)
		if err != nil {
			return answer{}, err
		}
		content = bytes.NewReader(raw)
	}
	req, err := http.NewRequestWithContext(ctx, c.op.Method, n.url()+path, content)
	if err != nil {
		return answer{}, err
	}
	if content != nil {
		req.Header.Set("Content-Type", contentType)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return answer{}, err
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	a := answer{res.StatusCode, string(text)}
	if err == nil && n.schemas != nil {
		n.schemas.checkAnswer(c.op, a)
	}
	return a, err
}

// multipartBody returns a form with a small picture, followed by the fields.
func multipartBody(part string, fields map[string]any) (body io.Reader, contentType string) {
	return uploadBody(part, "pixel.png", "image/png", bytes.NewReader(pixel), fields)
}

// native sends the call on a new native websocket.
func (c call) native(t *testing.T, n *node, token string) answer {
	t.Helper()
	client := dialNative(t, n, token)
	defer client.conn.Close()
	if token == "" { // the server closes the connection of an anonymous client
		client.closeCode()
		return answer{http.StatusUnauthorized, string(protocol.ErrUnauthorized.HTTPBody())}
	}
	client.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
	return c.on(t, client, 1)
}

// on sends the call on an open native websocket.
func (c call) on(t *testing.T, client *nativeClient, id int64) answer {
	t.Helper()
	f := client.call(id, c.op.Name, c.input)
	if f.Err != nil {
		body, err := json.Marshal(map[string]any{"message": f.Err.Message, "error": http.StatusText(f.Err.Status), "statusCode": f.Err.Status})
		if err != nil {
			t.Fatal(err)
		}
		return answer{f.Err.Status, string(body)}
	}
	return answer{c.op.SuccessStatus(), string(f.OK)}
}

// send sends the call over REST, or over the native websocket if the operation has no path.
func (c call) send(t *testing.T, n *node, token string) answer {
	t.Helper()
	if c.op.Path == "" {
		return c.native(t, n, token)
	}
	a, err := c.rest(within(t), n, token)
	if err != nil {
		t.Fatalf("%s: %v", c.op.Name, err)
	}
	return a
}

// errorBody is the body of an error response.
type errorBody struct {
	Message    any
	Error      string
	StatusCode int
}

// refusalProblem checks that the answer is a correct refusal. It returns what is wrong with the answer, or "". ownText
// means that the operation has its own error text instead of the general one.
func (a answer) refusalProblem(op *protocol.Operation, anonymous, ownText bool) string {
	var body errorBody
	if err := json.Unmarshal([]byte(a.body), &body); err != nil {
		return "has no error body"
	}
	switch {
	case body.StatusCode != a.status:
		return "has a different status in its body"
	case anonymous && a.status == http.StatusUnauthorized:
		if !ownText && a.body != string(protocol.ErrUnauthorized.HTTPBody()) {
			return "is not the general 401"
		}
		return ""
	case anonymous, a.status != http.StatusForbidden && (a.status != http.StatusUnauthorized || !ownText):
		return "is neither 401 nor 403"
	case a.status == http.StatusForbidden && body.Error != "Forbidden":
		return "has an error other than Forbidden"
	case ownText == (body.Message == protocol.ErrForbidden.Message):
		return "is refused by a different rule"
	}
	return ""
}
