package discord

import (
	"bytes"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol"
)

// The types of the JSON document, with the fields that the import uses. Any field except the ids may be missing, because
// older exporters and other programs write fewer fields. Lists stay raw JSON, and eachOf decodes them one element at a time.
// Decoded all at once, a list of many tiny elements would need far more memory than its JSON.
type (
	// header has the fields of a document that readHeader reads.
	header struct {
		Guild      guild   `json:"guild"`
		Channel    channel `json:"channel"`
		ExportedAt string  `json:"exportedAt"`
	}

	guild struct {
		ID      string `json:"id"`
		Name    string `json:"name"`
		IconURL string `json:"iconUrl"`
	}

	channel struct {
		ID         string `json:"id"`
		Type       string `json:"type"`
		CategoryID string `json:"categoryId"` // for a thread, this is the id of its parent channel
		Category   string `json:"category"`   // name of that category or parent channel
		Name       string `json:"name"`
		Topic      string `json:"topic"`
	}

	message struct {
		ID               string          `json:"id"`
		Type             string          `json:"type"`
		Timestamp        string          `json:"timestamp"`
		TimestampEdited  string          `json:"timestampEdited"`
		IsPinned         bool            `json:"isPinned"`
		Content          string          `json:"content"`
		Author           user            `json:"author"`
		Attachments      json.RawMessage `json:"attachments"`
		Embeds           json.RawMessage `json:"embeds"`
		Stickers         json.RawMessage `json:"stickers"`
		Reactions        json.RawMessage `json:"reactions"`
		Mentions         json.RawMessage `json:"mentions"`
		InlineEmoji      json.RawMessage `json:"inlineEmojis"`
		Reference        *reference      `json:"reference"`
		ForwardedMessage *forwarded      `json:"forwardedMessage"`
		Interaction      *interaction    `json:"interaction"`

		// Only from the API.
		poll    *protocol.Poll
		buttons []protocol.ActionRow
	}

	user struct {
		ID            string          `json:"id"`
		Name          string          `json:"name"`
		Discriminator string          `json:"discriminator"` // the 1234 in name#1234; 0000 for a webhook
		Nickname      string          `json:"nickname"`
		IsBot         bool            `json:"isBot"`
		Roles         json.RawMessage `json:"roles"`
		AvatarURL     string          `json:"avatarUrl"`
	}

	role struct {
		ID       string `json:"id"`
		Name     string `json:"name"`
		Color    string `json:"color"`    // #RRGGBB
		Position int    `json:"position"` // greater is higher
	}

	attachment struct {
		ID       string `json:"id"`
		URL      string `json:"url"`
		FileName string `json:"fileName"`
	}

	sticker struct {
		Name      string `json:"name"`
		Format    string `json:"format"`
		SourceURL string `json:"sourceUrl"`
	}

	emoji struct {
		ID       string `json:"id"` // empty: Name is the character itself
		Name     string `json:"name"`
		ImageURL string `json:"imageUrl"`
	}

	reaction struct {
		Emoji emoji           `json:"emoji"`
		Count int             `json:"count"`
		Users json.RawMessage `json:"users"`
	}

	// reference names what a message refers to, such as the message that it replies to.
	reference struct {
		Type      string `json:"type"`
		MessageID string `json:"messageId"`
		ChannelID string `json:"channelId"`
	}

	forwarded struct {
		Timestamp   string          `json:"timestamp"`
		Content     string          `json:"content"`
		Attachments json.RawMessage `json:"attachments"`
		Embeds      json.RawMessage `json:"embeds"`
		Stickers    json.RawMessage `json:"stickers"`
	}

	// interaction is the command of a user that a bot's message answers.
	interaction struct {
		Name string `json:"name"`
		User user   `json:"user"`
	}

	embed struct {
		Title       string          `json:"title"`
		URL         string          `json:"url"`
		Timestamp   string          `json:"timestamp"`
		Description string          `json:"description"`
		Color       string          `json:"color"` // #RRGGBB
		Author      embedAuthor     `json:"author"`
		Thumbnail   *embedPicture   `json:"thumbnail"`
		Image       *embedPicture   `json:"image"`
		Video       *embedPicture   `json:"video"`
		Images      json.RawMessage `json:"images"` // the first one repeats Image
		Footer      embedFooter     `json:"footer"`
		Fields      json.RawMessage `json:"fields"`
		Type        string          `json:"type"` // only from the API
	}

	embedAuthor struct {
		Name string `json:"name"`
		URL  string `json:"url"`
	}

	embedFooter struct {
		Text string `json:"text"`
	}

	embedPicture struct {
		URL          string `json:"url"`          // path of the file, if it was downloaded
		CanonicalURL string `json:"canonicalUrl"` // on the web
	}

	embedField struct {
		Name     string `json:"name"`
		Value    string `json:"value"`
		IsInline bool   `json:"isInline"`
	}
)

// ignoredFields are the fields that the report does not mention: the exporter's bookkeeping, and copies of what is imported.
const ignoredFields = `
	id guildId dateRange messageCount callEndedTimestamp fileSizeBytes width height color position code isAnimated
	inlineEmojis iconCanonicalUrl`

func newUnreadFields() *archive.UnreadFields {
	return archive.NewUnreadFields(ignoredFields, map[string]any{
		"attachments": attachment{}, "embeds": embed{}, "fields": embedField{}, "stickers": sticker{}, "reactions": reaction{},
		"users": user{}, "mentions": user{}, "images": embedPicture{},
	})
}

// eachOf decodes at most limit elements of a JSON array, and calls f for each. If a field of an element has the wrong
// type, eachOf calls onInvalid, and f still gets the other fields. eachOf also calls onInvalid if list has more than
// limit elements, is not an array, or is not valid JSON. In these cases it stops.
func eachOf[T any](list json.RawMessage, limit int, onInvalid func(), f func(v T)) {
	tooShortForAnElement := len(list) <= len("[]") // also true for a missing list
	if tooShortForAnElement || bytes.Equal(list, []byte("null")) {
		return
	}
	d := json.NewDecoder(bytes.NewReader(list))
	if start, err := d.Token(); err != nil || start != json.Delim('[') {
		onInvalid()
		return
	}
	for n := 1; d.More(); n++ {
		if n > limit {
			onInvalid()
			return
		}
		var v T
		if err := d.Decode(&v); err != nil {
			onInvalid()
			if _, isWrongType := errors.AsType[*json.UnmarshalTypeError](err); !isWrongType {
				return
			}
		}
		f(v)
	}
}

// isID returns whether a text is an id of Discord: a number with at most 19 digits that is not 0.
func isID(id string) bool {
	if id == "" || len(id) > 19 {
		return false
	}
	hasOnlyDigits := strings.Trim(id, "0123456789") == ""
	hasOnlyZeros := strings.Trim(id, "0") == ""
	return hasOnlyDigits && !hasOnlyZeros
}

// discordEpoch is the time of id 0, in milliseconds since 1970.
const discordEpoch = 1_420_070_400_000

// timeOf returns the creation time that is encoded in a Discord id. The bits above the lowest 22 are the milliseconds
// since discordEpoch.
func timeOf(id string) time.Time {
	return time.UnixMilli(int64(numberOf(id)>>22) + discordEpoch).UTC()
}

// numberOf returns an id as a number. What Discord has created later has a higher number.
func numberOf(id string) uint64 {
	n, _ := strconv.ParseUint(id, 10, 64) // 0 if there is no id
	return n
}

// parseTime returns zero if a text is not a time.
func parseTime(text string) time.Time {
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05Z0700", "2006-01-02T15:04:05",
		"2006-01-02 15:04:05Z07:00"} {
		if t, err := time.Parse(layout, text); err == nil {
			return t
		}
	}
	return time.Time{}
}
