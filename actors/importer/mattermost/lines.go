package mattermost

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol/loosejson"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// line is a line of the JSONL file. At most one of the pointers is set. None is set for a type of line that is not
// imported, such as a role.
type line struct {
	Type          archive.Text   `json:"type"`
	Team          *team          `json:"team"`
	Channel       *channel       `json:"channel"`
	User          *user          `json:"user"`
	Bot           *bot           `json:"bot"`
	Post          *post          `json:"post"`
	Emoji         *emoji         `json:"emoji"`
	DirectChannel *directChannel `json:"direct_channel"`
	DirectPost    *post          `json:"direct_post"`
}

type team struct {
	Name        archive.Name `json:"name"`
	DisplayName archive.Text `json:"display_name"`
	Description archive.Text `json:"description"`
}

func (t *team) title() string { return string(cmp.Or(t.DisplayName, archive.Text(t.Name))) }

type channel struct {
	Team        archive.Name   `json:"team"`
	Name        archive.Name   `json:"name"`
	DisplayName archive.Text   `json:"display_name"`
	Type        archive.Text   `json:"type"` // O: open, P: private
	Header      archive.Text   `json:"header"`
	Purpose     archive.Text   `json:"purpose"`
	DeletedAt   archive.Number `json:"deleted_at"`
}

func (c *channel) title() string { return string(cmp.Or(c.DisplayName, archive.Text(c.Name))) }

func (c *channel) isPrivate() bool { return c.Type != "O" }

type user struct {
	Username  archive.Name   `json:"username"`
	Nickname  archive.Text   `json:"nickname"`
	FirstName archive.Text   `json:"first_name"`
	LastName  archive.Text   `json:"last_name"`
	Position  archive.Text   `json:"position"`  // job title
	Roles     archive.Text   `json:"roles"`     // separated by spaces, here and in Teams
	DeletedAt archive.Number `json:"delete_at"` // Mattermost spells it deleted_at for channels, but not here
	Picture   archive.Text   `json:"profile_image"`
	Teams     []teamMember   `json:"teams"`
}

type teamMember struct {
	Name     archive.Name `json:"name"`
	Roles    archive.Text `json:"roles"`
	Channels []struct {
		Name archive.Name `json:"name"`
	} `json:"channels"`
}

type bot struct {
	Username    archive.Name `json:"username"`
	DisplayName archive.Text `json:"display_name"`
	Description archive.Text `json:"description"`
	Picture     archive.Text `json:"profile_image"`
}

func (b *bot) displayName() string { return string(cmp.Or(b.DisplayName, archive.Text(b.Username))) }

type emoji struct {
	Name  archive.Name `json:"name"`
	Image archive.Text `json:"image"` // a path
}

type directChannel struct {
	Members      []archive.Name `json:"members"`
	Participants []struct {     // since version 9, in place of members
		Username archive.Name `json:"username"`
	} `json:"participants"`
}

func (c *directChannel) members() []archive.Name {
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
	Team        archive.Name    `json:"team"`
	Channel     archive.Name    `json:"channel"`
	Members     []archive.Name  `json:"channel_members"` // of a direct conversation
	User        archive.Name    `json:"user"`
	Type        archive.Text    `json:"type"` // usually empty; begins with "system_" if the post is a notice
	Message     archive.Text    `json:"message"`
	Props       json.RawMessage `json:"props"`     // post.props decodes them
	CreatedAt   archive.Number  `json:"create_at"` // Unix milliseconds, like all times in the export
	EditedAt    archive.Number  `json:"edit_at"`
	Pinned      bool            `json:"is_pinned"`
	Reactions   []reaction      `json:"reactions"`
	Attachments []struct {
		Path archive.Text `json:"path"`
	} `json:"attachments"`
	Replies []post `json:"replies"`
}

type reaction struct {
	User      archive.Name   `json:"user"`
	Emoji     archive.Name   `json:"emoji_name"`
	CreatedAt archive.Number `json:"create_at"`
}

func (p *post) isDirect() bool { return len(p.Members) > 0 }
func (p *post) isNotice() bool { return strings.HasPrefix(string(p.Type), "system_") }

// props are the properties that webhooks and bots add to a post.
type props struct {
	Cards       []slack.Card `json:"attachments"`
	FromWebhook archive.Text `json:"from_webhook"` // "true"
	FromBot     archive.Text `json:"from_bot"`
	Name        archive.Text `json:"override_username"`
	Username    archive.Name `json:"username"` // of a notice: the name that its user had at the time
}

// props decodes the properties of a post. It ignores values of unexpected types, because programs can put anything there,
// and fails only at the limits of a record.
func (p *post) props() (decoded props, err error) {
	data := []byte(p.Props)
	if len(data) <= len("{}") {
		return decoded, nil
	}
	var text string
	if data[0] == '"' && json.Unmarshal(data, &text) == nil { // the object may be encoded inside of a JSON string
		data = []byte(text)
	}
	if _, err := loosejson.Decode(data, &decoded); loosejson.IsOverLimit(err) {
		return decoded, err
	}
	return decoded, nil
}

// ignoredFields are the fields that the report does not mention: Mattermost's own bookkeeping, and copies of what is imported.
const ignoredFields = `
	type version info auth_service scheme_user scheme_admin scheme_guest msg_count msg_count_root mention_count
	mention_count_root urgend_mention_count urgent_mention_count last_update_at tutorial_step use_markdown_preview
	id userId user_id addedUserId addedUsername removedUserId removedUsername old_header new_header old_purpose new_purpose
	old_displayname new_displayname channel_mentions disable_group_highlight mentionHighlightDisabled
	webhook_display_name use_user_icon author_icon footer_icon`

// notImported has the reasons for the types of lines that are known, but not imported. For an unknown type, the report
// names the field that holds its content.
var notImported = map[archive.Text]struct {
	kind   importer.Kind
	reason string
}{
	"role":   {"roles", "it defines permissions, and those of Mattermost are not imported"},
	"scheme": {"permission schemes", "it defines permissions, and those of Mattermost are not imported"},
}

// kindLine is what reports call a line that has a problem, in place of a kind of record such as "users".
const kindLine importer.Kind = "lines of the export"

// eachLine decodes the lines of the JSONL file and calls onLine for each, until onLine returns an error. It reports
// what it does not import, and its progress, to out.
func (s *Source) eachLine(ctx context.Context, out importer.Output,
	onLine func(location string, lineNumber int, l *line) error) error {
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
		wrongField, err := loosejson.Decode(data, l)
		if err != nil && !loosejson.IsOverLimit(err) && !bytes.HasSuffix(data, []byte("\n")) {
			out.LeaveOut(location, archive.KindExport, "the file cannot be read from there on: "+importer.EndsTooEarly)
			continue
		}
		if err != nil {
			kind := kindLine
			if loosejson.IsOverLimit(err) { // only threads get that large
				kind = importer.KindMessage
			}
			out.LeaveOut(location, kind, err.Error())
			continue
		}
		if known, found := notImported[l.Type]; found {
			out.LeaveOut(location, known.kind, known.reason)
			continue
		}
		s.unread.Report(out, location, kindLine, data, l)
		if wrongField != "" { // this field has a value of an unexpected type, so Decode has left it empty
			out.Repaired(location+", "+wrongField, kindLine, archive.WrongType) // reports it; the line is still used
		}
		if err := onLine(location, lines.Count(), l); err != nil {
			return err
		}
		out.Progress(lines.Offset())
	}
}
