package slack

import (
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/cmd/rookery/importer/archive"
)

// block is an element of Block Kit, Slack's structured form of a message. The struct combines the fields of all block
// types. A message from a person has its content twice: as blocks, and as a text in Slack's markup. A message from a
// program may have only blocks.
type block struct {
	Type     archive.Text    `json:"type"`
	Text     json.RawMessage `json:"text"` // either a string or a nested block
	Elements []block         `json:"elements"`
	Fields   []block         `json:"fields"`
	URL      archive.Text    `json:"url"`
	Alt      archive.Text    `json:"alt_text"`
	User     archive.Text    `json:"user_id"`
	Channel  archive.Text    `json:"channel_id"`
	Name     archive.Text    `json:"name"`
	Range    archive.Text    `json:"range"` // whom a broadcast mentions, such as "here"
}

// escape escapes the three characters that are special in Slack's markup.
var escape = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")

// textOfBlocks returns the text of blocks in Slack's markup. It skips blocks that cannot be decoded.
func textOfBlocks(blocks []json.RawMessage) string {
	var lines []string
	for _, data := range blocks {
		var b block
		if _, err := archive.Decode(data, &b); err != nil {
			continue
		}
		if text := strings.TrimRight(b.markup(), "\n"); text != "" {
			lines = append(lines, text)
		}
	}
	return strings.Join(lines, "\n")
}

// markup returns the text of a block in Slack's markup.
func (b *block) markup() string {
	switch b.Type {
	case "text", "plain_text":
		return escape.Replace(decodeString(b.Text))
	case "mrkdwn":
		return decodeString(b.Text)
	case "link":
		return "<" + string(b.URL) + "|" + escape.Replace(decodeString(b.Text)) + ">"
	case "user":
		return "<@" + string(b.User) + ">"
	case "channel":
		return "<#" + string(b.Channel) + ">"
	case "broadcast":
		return "<!" + string(b.Range) + ">"
	case "emoji":
		return ":" + string(b.Name) + ":"
	case "image":
		return escape.Replace(string(b.Alt))
	case "actions", "button", "input", "divider": // nothing to read
		return ""
	case "rich_text_preformatted":
		return "```\n" + b.joinChildren("") + "\n```\n"
	case "rich_text_quote": // in Slack's markup, each quoted line begins with an escaped ">"
		return "&gt; " + strings.ReplaceAll(b.joinChildren(""), "\n", "\n&gt; ") + "\n"
	case "rich_text_list":
		return "- " + b.joinChildren("\n- ") + "\n"
	case "context", "section":
		return b.joinChildren("\n")
	}
	return b.joinChildren("")
}

// joinChildren returns the markup of the blocks that are nested in b, joined by separator.
func (b *block) joinChildren(separator string) string {
	var texts []string
	add := func(text string) {
		if text != "" {
			texts = append(texts, text)
		}
	}
	var nested block
	if len(b.Text) > 0 && b.Text[0] == '{' { // Text is a block, not a string
		if _, err := archive.Decode(b.Text, &nested); err == nil {
			add(nested.markup())
		}
	}
	for _, list := range [][]block{b.Elements, b.Fields} {
		for i := range list {
			add(list[i].markup())
		}
	}
	return strings.Join(texts, separator)
}

// decodeString decodes a JSON string. It returns "" for any other JSON value.
func decodeString(data json.RawMessage) string {
	var text string
	if len(data) == 0 || json.Unmarshal(data, &text) != nil {
		return ""
	}
	return text
}
