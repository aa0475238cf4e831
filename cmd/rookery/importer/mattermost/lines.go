package mattermost

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/archive"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/markup"
)

// line is a line of the JSONL file. At most one of the pointers is set. None is set for a type of line that the import
// ignores, such as a role.
type line struct {
	Type          archive.Text   `json:"type"`
	Team          *team          `json:"team"`
	Channel       *channel       `json:"channel"`
	User          *user          `json:"user"`
	Bot           *bot           `json:"bot"`
	Post          *post          `json:"post"`
	DirectChannel *directChannel `json:"direct_channel"`
	DirectPost    *post          `json:"direct_post"`
	Emoji         *struct{}      `json:"emoji"` // a custom emoji; it is not imported, so its fields are not needed
}

type team struct {
	Name        archive.Text `json:"name"`
	DisplayName archive.Text `json:"display_name"`
	Description archive.Text `json:"description"`
}

func (t *team) title() string { return string(cmp.Or(t.DisplayName, t.Name)) }

type channel struct {
	Team        archive.Text   `json:"team"`
	Name        archive.Text   `json:"name"`
	DisplayName archive.Text   `json:"display_name"`
	Type        archive.Text   `json:"type"` // O: open, P: private
	Header      archive.Text   `json:"header"`
	Purpose     archive.Text   `json:"purpose"`
	DeletedAt   archive.Number `json:"deleted_at"`
}

func (c *channel) isPrivate() bool { return c.Type != "O" }

type user struct {
	Username  archive.Text   `json:"username"`
	Nickname  archive.Text   `json:"nickname"`
	FirstName archive.Text   `json:"first_name"`
	LastName  archive.Text   `json:"last_name"`
	Position  archive.Text   `json:"position"`  // job title
	Roles     archive.Text   `json:"roles"`     // separated by spaces, here and in Teams
	DeletedAt archive.Number `json:"delete_at"` // Mattermost spells it deleted_at for channels, but not here
	Picture   archive.Text   `json:"profile_image"`
	Teams     []struct {
		Name     archive.Text `json:"name"`
		Roles    archive.Text `json:"roles"`
		Channels []struct {
			Name archive.Text `json:"name"`
		} `json:"channels"`
	} `json:"teams"`
}

type bot struct {
	Username    archive.Text `json:"username"`
	DisplayName archive.Text `json:"display_name"`
	Description archive.Text `json:"description"`
	Picture     archive.Text `json:"profile_image"`
}

type directChannel struct {
	Members      []archive.Text `json:"members"`
	Participants []struct {     // since version 9, in place of members
		Username archive.Text `json:"username"`
	} `json:"participants"`
}

func (c *directChannel) members() []archive.Text {
	members := c.Members
	if len(members) == 0 {
		for _, p := range c.Participants {
			members = append(members, p.Username)
		}
	}
	return members
}

// post is a message. A reply has no Team, Channel, Members and Replies.
type post struct {
	Team      archive.Text   `json:"team"`
	Channel   archive.Text   `json:"channel"`
	Members   []archive.Text `json:"channel_members"` // of a direct conversation
	User      archive.Text   `json:"user"`
	Type      archive.Text   `json:"type"` // usually empty; begins with "system_" if the post is a notice
	Message   archive.Text   `json:"message"`
	Props     props          `json:"props"`
	CreatedAt archive.Number `json:"create_at"` // Unix milliseconds, like all times in the export
	EditedAt  archive.Number `json:"edit_at"`
	Pinned    bool           `json:"is_pinned"`
	Reactions []struct {
		User      archive.Text   `json:"user"`
		Emoji     archive.Text   `json:"emoji_name"`
		CreatedAt archive.Number `json:"create_at"`
	} `json:"reactions"`
	Attachments []struct {
		Path archive.Text `json:"path"`
	} `json:"attachments"`
	Replies []post `json:"replies"`
}

// props are the properties that webhooks and bots add to a post.
type props struct {
	Cards       []markup.Card `json:"attachments"`
	FromWebhook archive.Text  `json:"from_webhook"` // "true"
	FromBot     archive.Text  `json:"from_bot"`
	Name        archive.Text  `json:"override_username"`
}

// UnmarshalJSON implements json.Unmarshaler. It ignores values of unexpected types, because programs can put anything
// into props.
func (p *props) UnmarshalJSON(data []byte) error {
	type plain props // has no UnmarshalJSON, which avoids endless recursion
	var text string
	if json.Unmarshal(data, &text) == nil { // the object may be encoded inside of a JSON string
		data = []byte(text)
	}
	_ = json.Unmarshal(data, (*plain)(p))
	return nil
}

// kindLine is what reports call a line that has a problem, in place of a kind of record such as "users".
const kindLine importer.Kind = "lines of the export"

// eachLine decodes the lines of the JSONL file and calls onLine for each, until onLine returns false or an error. It
// reports damaged lines and its progress to out.
func (s *Source) eachLine(ctx context.Context, out importer.Output,
	onLine func(location string, lineNumber int, l *line) (keepReading bool, err error)) error {
	file, err := s.openJSONL()
	if err != nil {
		return fmt.Errorf("%s: %w", s.jsonlPath, err)
	}
	defer func() { _ = file.Close() }()
	lines := archive.NewLines(file)
	for {
		data, err := lines.Next()
		location := fmt.Sprintf("%s: line %d", s.jsonlPath, lines.Count())
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.Is(err, io.EOF):
			return nil
		case errors.Is(err, archive.ErrTooLong): // the type of the line is unknown; report it as a message
			out.LeaveOut(location, importer.KindMessage, err.Error())
			continue
		case err != nil:
			out.LeaveOut(location, archive.KindExport, "the file is damaged from there on")
			return nil
		case len(bytes.TrimSpace(data)) == 0:
			continue
		}
		l := &line{}
		wrongField, err := archive.Decode(data, l)
		if err != nil {
			out.LeaveOut(location, kindLine, err.Error())
			continue
		}
		if wrongField != "" { // this field has a value of an unexpected type, so Decode has left it empty
			out.Repaired(location+", "+wrongField, kindLine, archive.WrongType) // reports it; the line is still used
		}
		if keepReading, err := onLine(location, lines.Count(), l); err != nil || !keepReading {
			return err
		}
		out.Progress(lines.Offset())
	}
}
