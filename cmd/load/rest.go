package load

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"
)

// API calls the REST API of one node.
type API struct {
	Base  string       // such as http://127.0.0.1:3000
	Token string       // access token; empty: not logged in
	HTTP  *http.Client // nil: http.DefaultClient

	// Password is what Register and Login send. If it is empty, they send the constant Password.
	// Leave it empty for Setup, which always creates the owner with that constant.
	Password string
}

// WithToken returns a copy that uses another access token.
func (a API) WithToken(token string) API { a.Token = token; return a }

// StatusError is the error for a response with a status of 300 or more.
type StatusError struct {
	Method, Path string
	Status       int
	Body         string
	RetryAfter   time.Duration // how long the server asks the client to wait; 0: it does not ask
}

func (e *StatusError) Error() string {
	return fmt.Sprintf("%s %s: %d %s", e.Method, e.Path, e.Status, e.Body)
}

// Call sends body as JSON and decodes the response into reply. body and reply may each be nil.
func (a API) Call(ctx context.Context, method, path string, body, reply any) error {
	var content io.Reader
	if body != nil {
		raw, err := json.Marshal(body)
		if err != nil {
			return fmt.Errorf("encode the request: %w", err)
		}
		content = bytes.NewReader(raw)
	}
	req, err := http.NewRequestWithContext(ctx, method, a.Base+path, content)
	if err != nil {
		return fmt.Errorf("create the request: %w", err)
	}
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if a.Token != "" {
		req.Header.Set("Authorization", "Bearer "+a.Token)
	}
	client := a.HTTP
	if client == nil {
		client = http.DefaultClient
	}
	res, err := client.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	raw, err := io.ReadAll(res.Body)
	if err != nil {
		return fmt.Errorf("read the response: %w", err)
	}
	if res.StatusCode >= 300 {
		seconds, _ := strconv.Atoi(res.Header.Get("Retry-After")) // 0 if there is none
		return &StatusError{method, path, res.StatusCode, string(raw), time.Duration(seconds) * time.Second}
	}
	if reply == nil || len(raw) == 0 {
		return nil
	}
	if err := json.Unmarshal(raw, reply); err != nil {
		return fmt.Errorf("decode the response to %s %s: %w", method, path, err)
	}
	return nil
}

// Owner is the first user of an instance, who has all permissions, with the community that Setup has created.
type Owner struct {
	Token     string // access token
	UserID    string
	Community string // id
	General   string // id of the channel "general"
	Invite    string // code of an invite to the community
}

// Password is the default password. The owner that Setup creates always has it.
const Password = "correct horse battery"

func (a API) password() string { return cmp.Or(a.Password, Password) }

// Setup creates the first user and community of a new instance, and an invite to the community.
func (a API) Setup(ctx context.Context) (*Owner, error) {
	var status struct{ SetupToken string }
	if err := a.Call(ctx, "GET", "/api/onboarding/status", nil, &status); err != nil {
		return nil, err
	}
	var created struct{ AdminUserID, DefaultCommunityID string }
	err := a.Call(ctx, "POST", "/api/onboarding/setup", map[string]any{
		"adminUsername": "owner", "adminPassword": Password, "instanceName": "Test", "setupToken": status.SetupToken,
	}, &created)
	if err != nil {
		return nil, err
	}
	owner := &Owner{UserID: created.AdminUserID, Community: created.DefaultCommunityID}
	if owner.Token, err = a.Login(ctx, "owner"); err != nil {
		return nil, err
	}
	a.Token = owner.Token
	var channels []struct{ ID, Name string }
	if err := a.Call(ctx, "GET", "/api/channels/community/"+owner.Community, nil, &channels); err != nil {
		return nil, err
	}
	for _, c := range channels {
		if c.Name == "general" {
			owner.General = c.ID
		}
	}
	var invite struct{ Code string }
	if err := a.Call(ctx, "POST", "/api/invite", map[string]any{"communityIds": []string{owner.Community}},
		&invite); err != nil {
		return nil, err
	}
	owner.Invite = invite.Code
	return owner, nil
}

// Login logs a user in and returns the access token.
func (a API) Login(ctx context.Context, username string) (string, error) {
	var t struct{ AccessToken string }
	err := a.Call(ctx, "POST", "/api/auth/login", map[string]string{"username": username, "password": a.password()}, &t)
	return t.AccessToken, err
}

// Register creates a user with the code of an invite, and logs the user in.
func (a API) Register(ctx context.Context, username, code string) (id, token string, err error) {
	var u struct{ ID string }
	err = a.Call(ctx, "POST", "/api/users",
		map[string]string{"code": code, "username": username, "password": a.password()}, &u)
	if err != nil {
		return "", "", err
	}
	token, err = a.Login(ctx, username)
	return u.ID, token, err
}

// Message is the part of a message that tests need.
type Message struct {
	ID       string `json:"id"`
	AuthorID string `json:"authorId"`
	Spans    []struct {
		Text string `json:"text"`
	} `json:"spans"`
}

// Text returns the text of the first span. A span is a part of a message, such as text or a mention.
func (m Message) Text() string {
	if len(m.Spans) == 0 {
		return ""
	}
	return m.Spans[0].Text
}

// History returns all messages of a channel, the newest first.
func (a API) History(ctx context.Context, channel string) ([]Message, error) {
	var all []Message
	token := "" // selects the next page; empty for the first page
	for {
		var page struct {
			Messages          []Message
			ContinuationToken string
		}
		path := "/api/messages/channel/" + channel + "?limit=100&continuationToken=" + token
		if err := a.Call(ctx, "GET", path, nil, &page); err != nil {
			return nil, err
		}
		all = append(all, page.Messages...)
		if token = page.ContinuationToken; token == "" {
			return all, nil
		}
	}
}
