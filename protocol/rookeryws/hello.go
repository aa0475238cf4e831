package rookeryws

import (
	"encoding/json"
	"slices"

	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// Mode determines which events a session receives.
type Mode string

// The modes. The default is ModeAll.
const (
	ModeAll     Mode = "all"     // all events for the user
	ModeFocused Mode = "focused" // for channels that are not in focus, only counts of unread messages
)

// Hello is the content of the first frame.
type Hello struct {
	Token        string       `json:"token"`
	Resume       *Resume      `json:"resume,omitempty"` // nil for a new session
	Focus        []string     `json:"focus,omitempty"`  // ids of channels
	Mode         Mode         `json:"mode,omitempty" enum:"all,focused"`
	Passive      bool         `json:"passive,omitempty"` // in ModeFocused: one event when a channel turns unread, instead of counts
	Client       Client       `json:"client,omitzero"`
	Reactions    ReactionForm `json:"reactions,omitempty" enum:"counts"`
	UnreadCounts *bool        `json:"figures,omitempty"` // false omits the unread counts from the event ready; nil means true

	Dittos            bool `json:"dittos,omitempty"`            // replies are shortened by WithDittos
	CompressedPages   bool `json:"compressedPages,omitempty"`   // replies may be binary frames, see EncodePage
	MessageEndsTyping bool `json:"messageEndsTyping,omitempty"` // in ModeFocused: no userTyping when a user has sent their message
}

// ImplyVersion2 sets the options that version 2 always has.
func (h *Hello) ImplyVersion2() {
	h.Passive = true
	h.Reactions = ReactionCounts
	h.UnreadCounts = new(false)
	h.Dittos = true
	h.CompressedPages = true
	h.MessageEndsTyping = true
}

// ReactionForm is the form of reactions in replies and events. The default lists all users.
type ReactionForm string

// ReactionCounts lists only the first users of a reaction and adds the total number of users.
const ReactionCounts ReactionForm = "counts"

// Resume names a session that the client wants to resume.
type Resume struct {
	Session string              `json:"session"`
	N       int64               `json:"n"`            // number of the last event that the client has processed
	At      map[string]Position `json:"at,omitempty"` // by stream; the server uses it if the session is lost
}

// Position says how far a client has got in a stream: its last message and its last change, each with its epoch. In
// JSON it is [Epoch, Seq, Rev, RevEpoch]. Two shorter forms are allowed: [Epoch, Seq, Rev] if RevEpoch equals Epoch,
// and [Epoch, Seq] if the client does not know Rev.
type Position struct {
	Epoch, Seq int64
	Rev        int64 // -1 if unknown
	RevEpoch   int64
}

// UnmarshalJSON implements json.Unmarshaler.
func (p *Position) UnmarshalJSON(b []byte) error {
	var list []int64
	if err := json.Unmarshal(b, &list); err != nil {
		return err
	}
	if len(list) < 2 || len(list) > 4 || slices.Min(list) < 0 {
		return ErrContent
	}
	*p = Position{Epoch: list[0], Seq: list[1], Rev: -1, RevEpoch: list[0]}
	if len(list) > 2 {
		p.Rev = list[2]
	}
	if len(list) > 3 {
		p.RevEpoch = list[3]
	}
	return nil
}

// Client describes the client program.
type Client struct {
	Name    string `json:"name,omitempty"`
	Version string `json:"version,omitempty"`
}

// Focus is the content of a focus request.
type Focus struct {
	Channels  []string `json:"channels,omitempty"`
	Community string   `json:"community,omitempty"`
	Repeat    bool     `json:"repeat,omitempty"` // see "Passive channels" in the package comment
}

// DecodeHello decodes the content of a hello. An error is always an *Error.
func DecodeHello(d json.RawMessage) (Hello, error) {
	var h Hello
	if len(d) > 0 {
		if err := boundedjson.Unmarshal(d, &h); err != nil {
			return Hello{}, ErrContent
		}
	}
	switch h.Mode {
	case "":
		h.Mode = ModeAll
	case ModeAll, ModeFocused:
	default:
		return Hello{}, ErrMode
	}
	switch {
	case h.Resume != nil && h.Resume.N < 0:
		return Hello{}, ErrContent
	case h.Resume != nil && len(h.Resume.At) > MaxResumeAt:
		return Hello{}, ErrLimit
	case len(h.Focus) > MaxFocus:
		return Hello{}, ErrLimit
	}
	return h, nil
}

// DecodeFocus decodes the content of a focus request. An error is always an *Error.
func DecodeFocus(d json.RawMessage) (Focus, error) {
	var f Focus
	if len(d) == 0 {
		return f, nil
	}
	if err := boundedjson.Unmarshal(d, &f); err != nil {
		return Focus{}, ErrContent
	}
	if len(f.Channels) > MaxFocus {
		return Focus{}, ErrLimit
	}
	return f, nil
}
