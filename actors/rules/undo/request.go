package undo

import (
	"encoding/json"
	"reflect"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Request is a call of an operation, without the IDs that the audit log's entry has.
type Request struct {
	Op     *protocol.Operation
	Fields map[string]any
}

func jsonName(field reflect.StructField) string {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	return name
}

// isID reports whether a field names what the request changes.
func isID(field reflect.StructField) bool { return field.Type.Kind() == reflect.Array }

// Input adds the IDs by the types of the request's fields, as Operation.AuditRecord has found them.
func (r Request) Input(community protocol.CommunityID, e protocol.AuditEntry) (protocol.Input, error) {
	body := map[string]any{}
	for field := range r.Op.Request().Fields() {
		name := jsonName(field)
		switch value, isGiven := r.Fields[name]; {
		case isGiven:
			body[name] = value
		case field.Type == reflect.TypeFor[protocol.CommunityID]():
			body[name] = community
		case field.Type == reflect.TypeFor[protocol.UserID]():
			body[name] = e.UserID
		case field.Type == reflect.TypeFor[protocol.ChannelID]():
			body[name] = e.ChannelID
		case isID(field):
			body[name] = e.TargetID
		}
	}
	encoded, err := json.Marshal(body)
	return protocol.Input{Body: encoded}, err
}
