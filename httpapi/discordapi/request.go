package discordapi

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
	"github.com/rookery-chat/rookery/protocol/unapplied"
)

// maxBody limits JSON, in bytes. It can contain a picture in base64.
const maxBody = 1 << 20

// request is one call of a route.
type request struct {
	*translate.View

	api    *API
	x      Exchange
	row    *route
	w      http.ResponseWriter
	http   *http.Request
	params map[string]string // of the path, unescaped

	files []protocol.FileID // that read has stored

	// What the path names, once it is resolved. A refusal is explained with it.
	community protocol.CommunityID
	place     protocol.Place
}

// actAs sets the caller of all further operations.
func (r *request) actAs(caller protocol.Caller) { r.Caller = r.x.ActAs(caller) }

// snowflake parses a parameter of the path.
func (r *request) snowflake(param string) (discord.Snowflake, error) {
	id, err := discord.ParseSnowflake(r.params[param])
	if err != nil {
		return 0, discord.Invalid(param+"_id", err.Error())
	}
	return id, nil
}

// id resolves a parameter of the path. For a user, it can be @me.
func (r *request) id(param string, kind discord.Kind) (protocol.AnyID, error) {
	if kind == discord.KindUser && r.params[param] == "@me" {
		return protocol.AnyID(r.Caller.UserID), nil
	}
	id, err := r.snowflake(param)
	if err != nil {
		return protocol.AnyID{}, err
	}
	return r.Resolve(kind, id)
}

// guild resolves {guild}.
func (r *request) guild() (protocol.CommunityID, error) {
	id, err := r.id("guild", discord.KindCommunity)
	r.community = protocol.CommunityID(id)
	return r.community, err
}

// outline reads the structure of {guild}.
func (r *request) outline() (*translate.Outline, error) {
	community, err := r.guild()
	if err != nil {
		return nil, err
	}
	return r.Outline(community)
}

// conversation resolves {channel}.
func (r *request) conversation() (translate.Conversation, error) {
	id, err := r.snowflake("channel")
	if err != nil {
		return translate.Conversation{}, err
	}
	c, err := r.Conversation(id)
	r.place = c.Place
	return c, err
}

// message reads {message} in {channel}.
func (r *request) message() (c translate.Conversation, m protocol.Message, err error) {
	id, err := r.snowflake("message")
	if err != nil {
		return c, m, err
	}
	if c, err = r.conversation(); err == nil {
		m, err = r.FindMessage(c, id)
	}
	return c, m, err
}

func (r *request) query(name string) string { return r.http.URL.Query().Get(name) }

// queryBool is true for "true" and "1".
func (r *request) queryBool(name string) bool {
	isTrue, _ := strconv.ParseBool(r.query(name))
	return isTrue
}

// queryID parses a snowflake in the query. It returns byDefault if that is absent.
func (r *request) queryID(name string, byDefault discord.Snowflake) (discord.Snowflake, error) {
	if r.query(name) == "" {
		return byDefault, nil
	}
	id, err := discord.ParseSnowflake(r.query(name))
	if err != nil {
		return 0, discord.Invalid(name, err.Error())
	}
	return id, nil
}

// pageSize parses the query parameter "limit".
func (r *request) pageSize(byDefault, most int) (int, error) {
	if r.query("limit") == "" {
		return byDefault, nil
	}
	n, _ := discord.ParseInt(r.query("limit"))
	if n < 1 || n > most {
		return 0, discord.Invalid("limit", fmt.Sprintf("Must be between 1 and %d.", most))
	}
	return n, nil
}

// reason returns the reason for the moderation log, or nil.
func (r *request) reason() *string {
	if r.Caller.Reason == "" {
		return nil
	}
	return new(r.Caller.Reason)
}

// rawBody reads the body as it is.
func (r *request) rawBody() ([]byte, error) { return r.x.ReadBody(maxBody) }

// isMultipart reports whether the body is a form with files.
func (r *request) isMultipart() bool {
	kind, _, _ := mime.ParseMediaType(r.http.Header.Get("Content-Type"))
	return kind == "multipart/form-data"
}

// jsonBody reads JSON, or a multipart form with the field payload_json or with plain fields. It stores the files of a
// form, and lists them in r.files.
func (r *request) jsonBody() ([]byte, error) {
	if !r.isMultipart() {
		return r.rawBody()
	}
	fields, err := r.receiveForm()
	if err != nil {
		return nil, err
	}
	if payload, exists := fields["payload_json"]; exists {
		return []byte(payload), nil
	}
	return json.Marshal(fields)
}

// receiveForm returns the fields of a multipart form. It stores the files, and lists them in r.files.
func (r *request) receiveForm() (fields map[string]string, err error) {
	if fields, r.files, err = r.x.ReceiveForm(maxBody, protocol.UploadFile{ResourceType: protocol.FileAttachment}); err != nil {
		return nil, err
	}
	return fields, r.storeFileDetails(fields["payload_json"])
}

// read decodes the jsonBody.
func (r *request) read(into any) error {
	body, err := r.jsonBody()
	if err != nil {
		return err
	}
	if f := unapplied.Find(body, r.row.unapplied); f != nil {
		return discord.Unsupported(f.Feature)
	}
	return decode(body, into)
}

// decode parses JSON, and describes a mistake in Discord's form. An empty body has no fields.
func decode(body []byte, into any) error {
	if len(bytes.TrimSpace(body)) == 0 {
		return nil
	}
	err := discord.Unmarshal(body, into)
	if _, isSyntax := errors.AsType[*json.SyntaxError](err); isSyntax {
		return discord.ErrInvalidJSON
	}
	if wrongType, isWrongType := errors.AsType[*json.UnmarshalTypeError](err); isWrongType {
		return discord.Invalid(wrongType.Field, "Must not be a JSON "+wrongType.Value+".")
	}
	if _, isDescribed := errors.AsType[*discord.Error](err); err != nil && !isDescribed {
		return discord.Invalid("", err.Error())
	}
	return err
}

// storeImage stores the picture of a field that has the form data:TYPE;base64,CONTENT.
func (r *request) storeImage(field, dataURI string, upload protocol.UploadFile) (protocol.FileID, error) {
	_, encoded, hasData := strings.Cut(dataURI, ";base64,")
	content, err := base64.StdEncoding.DecodeString(encoded)
	if !hasData || err != nil {
		return protocol.FileID{}, discord.Invalid(field, "Must be a data URI in base64.")
	}
	return r.x.StoreFile(upload, field, bytes.NewReader(content))
}

// do runs an operation whose reply is not needed.
func do[Req, Rep any](r *request, op *protocol.Op[Req, Rep], fields translate.Fields) error {
	_, err := translate.Do[protocol.None](r.View, op, fields)
	return err
}
