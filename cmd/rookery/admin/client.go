package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// errNoServer means that no server uses a data directory.
var errNoServer = errors.New("no server runs")

// client calls the API of a server as an owner of the instance.
type client struct {
	State        // reported by the server: its URL for browsers, and the Token of an owner (empty if there is none)
	host  string // the Host header; a server without a public URL uses it in the links that it creates
	http  *http.Client

	reason string // for the audit log
}

// connect connects to the server whose socket is in dir, and fetches its State. It returns errNoServer if no server
// listens there, and a *Waiting if the server waits for another one.
func connect(ctx context.Context, dir string) (*client, error) {
	c := &client{host: "localhost", http: &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true, // a Doctor would leave a connection open with each run
		DialContext:       func(ctx context.Context, _, _ string) (net.Conn, error) { return dial(ctx, dir) },
	}}}
	reply, err := c.send(ctx, http.MethodPost, statePath, nil)
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(reply, &c.State); err != nil {
		return nil, fmt.Errorf("read the state of the server: %w", err)
	}
	if c.Waiting != nil {
		return nil, c.Waiting
	}
	if u, err := url.Parse(c.URL); err == nil {
		c.host = u.Host
	}
	return c, nil
}

// connectAsOwner is like connect, but fails if the instance has no owner yet. Commands act as an owner.
func connectAsOwner(ctx context.Context, dir string) (*client, error) {
	c, err := connect(ctx, dir)
	switch {
	case err != nil:
	case c.OutReason != "":
		err = fmt.Errorf("this node is out of the cluster: %s", c.OutReason)
	case c.Token == "":
		err = fmt.Errorf("this server has no owner yet: with the server running, create one at %s",
			c.SetupLink)
	}
	return c, err
}

// call calls an operation of the server.
func call[Req, Rep any](ctx context.Context, c *client, op *protocol.Op[Req, Rep], req Req) (reply Rep, err error) {
	path, body, err := encode(&op.Operation, req)
	if err != nil {
		return reply, err
	}
	raw, err := c.send(ctx, op.Method, path, body)
	if err != nil || len(raw) == 0 {
		return reply, err
	}
	if err := json.Unmarshal(raw, &reply); err != nil {
		return reply, fmt.Errorf("read the reply to %s: %w", op.Name, err)
	}
	return reply, nil
}

// encode converts a request to its REST form. A field that op.Path names, such as {id}, goes into the path. The other
// fields go into the query for GET, and into the body for all other methods.
func encode(op *protocol.Operation, req any) (path string, body []byte, err error) {
	raw, err := json.Marshal(req)
	if err != nil {
		return "", nil, fmt.Errorf("encode %s: %w", op.Name, err)
	}
	var fields map[string]any
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber() // as a float64, a million would be printed as 1e+06
	if err := decoder.Decode(&fields); err != nil {
		return "", nil, fmt.Errorf("encode %s: %w", op.Name, err)
	}
	path, query := op.Path, url.Values{}
	for name, value := range fields {
		parameter := "{" + name + "}"
		switch {
		case value == nil || value == "":
			delete(fields, name) // an optional field without a value
		case strings.Contains(path, parameter):
			path = strings.Replace(path, parameter, url.PathEscape(fmt.Sprint(value)), 1)
			delete(fields, name)
		case op.Method == http.MethodGet:
			query.Set(name, fmt.Sprint(value))
		}
	}
	if op.Method == http.MethodGet {
		return path + "?" + query.Encode(), nil, nil
	}
	body, err = json.Marshal(fields)
	return path, body, err
}

// send sends a request and returns the body of a successful response. Other responses are errors.
func (c *client) send(ctx context.Context, method, path string, body []byte) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://"+c.host+path, bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("make request: %w", err)
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set(protocol.AuditReasonHeader, url.PathEscape(c.reason))
	if c.Token != "" {
		req.Header.Set("Authorization", "Bearer "+c.Token)
	}
	res, err := c.http.Do(req)
	if err != nil {
		if failed, ok := errors.AsType[*url.Error](err); ok { // omit its URL: the request went to a socket
			err = failed.Err
		}
		return nil, err
	}
	defer func() { _ = res.Body.Close() }()
	reply, err := io.ReadAll(res.Body)
	switch {
	case err != nil:
		return nil, fmt.Errorf("read the reply of the server: %w", err)
	case res.StatusCode >= http.StatusMultipleChoices: // 300 and above
		var body struct{ ErrorCode protocol.Reason }
		_ = json.Unmarshal(reply, &body) // not every error is JSON
		return nil, &responseError{res.StatusCode, messageOf(reply), body.ErrorCode}
	}
	return reply, nil
}

// responseError is an error response of the server.
type responseError struct {
	status int
	text   string
	reason protocol.Reason
}

func (r *responseError) Error() string { return r.text }

func isNotFound(err error) bool {
	r, ok := errors.AsType[*responseError](err)
	return ok && r.status == http.StatusNotFound
}

func hasReason(err error, reason protocol.Reason) bool {
	r, ok := errors.AsType[*responseError](err)
	return ok && r.reason == reason
}

// messageOf returns the message of an error response. The JSON field "message" is a string or a list of strings. If the
// response is not such JSON, messageOf returns its whole text.
func messageOf(reply []byte) string {
	var one struct{ Message string }
	var several struct{ Message []string }
	switch {
	case json.Unmarshal(reply, &one) == nil:
		return one.Message
	case json.Unmarshal(reply, &several) == nil:
		return strings.Join(several.Message, ", ")
	}
	return strings.TrimSpace(string(reply))
}
