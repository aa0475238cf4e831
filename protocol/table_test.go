package protocol

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

func TestOperationsAreConsistent(t *testing.T) {
	names, routes, events := map[string]bool{}, map[string]bool{}, map[string]bool{}
	operationOf := map[Kind]map[reflect.Type]string{} // name of the operation, by actor kind and command type
	for _, o := range Operations() {
		if !strings.Contains(o.Name, ".") || names[o.Name] {
			t.Errorf("name %q is not of the form noun.verb, or not unique", o.Name)
		}
		names[o.Name] = true
		if route := o.Method + " " + o.Path; o.Method != "" && routes[route] {
			t.Errorf("%s: another operation has the route %s", o.Name, route)
		} else {
			routes[route] = true
		}
		if o.Event != "" && events[o.Event] {
			t.Errorf("%s: another operation has the event %s", o.Name, o.Event)
		}
		events[o.Event] = true
		if o.Method == "" && o.Event == "" {
			t.Errorf("%s has neither a route nor an event", o.Name)
		}
		if (o.Permission == ActionNone) != (o.Resource == ResourceNone) {
			t.Errorf("%s: needs either both a permission and a resource, or none", o.Name)
		}
		if o.Public && o.Permission != ActionNone {
			t.Errorf("%s is public but needs a permission", o.Name)
		}
		if o.Home != KindEdge && o.Key == "" {
			t.Errorf("%s has no key", o.Name)
		}
		if o.Home == KindEdge {
			continue
		}
		if operationOf[o.Home] == nil {
			operationOf[o.Home] = map[reflect.Type]string{}
		}
		if other := operationOf[o.Home][o.Command()]; other != "" {
			t.Errorf("%s and %s have the same request type, so the %s actor cannot distinguish them", o.Name, other, o.Home)
		}
		operationOf[o.Home][o.Command()] = o.Name
	}
}

// Clients in a call send voice_presence_refresh every few seconds. It has a rate limit of its own, so
// that it does not use up that of other events.
func TestVoiceRefreshHasItsOwnRateLimit(t *testing.T) {
	for _, o := range Operations() {
		if isVoiceRefresh := o.Event == "voice_presence_refresh"; isVoiceRefresh != (o.EventGroup == VoiceEvents) {
			t.Errorf("%s has the rate limit of group %d", o.Name, o.EventGroup)
		}
	}
}

func TestKeyFieldsExist(t *testing.T) {
	for _, o := range Operations() {
		if o.Key == "" || strings.HasPrefix(string(o.Key), "@") {
			continue
		}
		found := false
		for i := range o.Request().NumField() {
			f := o.Request().Field(i)
			found = found || strings.Split(f.Tag.Get("json"), ",")[0] == string(o.Key)
		}
		if !found {
			t.Errorf("%s: request has no field %q", o.Name, o.Key)
		}
	}
}

// TestEveryCodeHasAllForms checks the errors for REST and Socket.IO. The forms for the native websocket are in package rookeryws.
func TestEveryCodeHasAllForms(t *testing.T) {
	for c := range statuses {
		e := &Error{Code: c, Message: "text"}
		var body struct {
			Message    string
			StatusCode int
		}
		if err := json.Unmarshal(e.HTTPBody(), &body); err != nil || body.StatusCode != c.Status() || body.Message == "" {
			t.Errorf("%s: HTTP body %s", c, e.HTTPBody())
		}
		var exception struct {
			Status, Message string
			Cause           struct{ Pattern string }
		}
		if err := json.Unmarshal(e.Exception("event", nil), &exception); err != nil || exception.Status != "error" || exception.Cause.Pattern != "event" {
			t.Errorf("%s: exception %s", c, e.Exception("event", nil))
		}
	}
}

func TestErrorBodies(t *testing.T) {
	for _, c := range []struct {
		err  *Error
		want string
	}{
		{ErrUnauthorized, `{"message":"Unauthorized","statusCode":401,"errorCode":"UNAUTHENTICATED","retryable":false}`},
		{Unauthorized(ReasonTokenRevoked, "Token has been revoked"), `{"message":"Token has been revoked","error":"Unauthorized","statusCode":401,"errorCode":"TOKEN_REVOKED","retryable":false}`},
		{ErrForbidden, `{"message":"Forbidden resource","error":"Forbidden","statusCode":403,"errorCode":"FORBIDDEN","retryable":false}`},
		{ErrBadPathUUID, `{"message":"Validation failed (uuid is expected)","error":"Bad Request","statusCode":400,"errorCode":"VALIDATION_FAILED","retryable":false}`},
		{NotFound(ReasonCommunityNotFound, "Community not found"), `{"message":"Community not found","error":"Not Found","statusCode":404,"errorCode":"COMMUNITY_NOT_FOUND","retryable":false}`},
		{Conflict(ReasonConflict, "x"), `{"message":"x","error":"Conflict","statusCode":409,"errorCode":"CONFLICT","retryable":false}`},
		{ErrTooLarge, `{"message":"request entity too large","statusCode":413,"errorCode":"PAYLOAD_TOO_LARGE","retryable":false}`},
		{ErrRateLimited, `{"message":"ThrottlerException: Too Many Requests","statusCode":429,"errorCode":"RATE_LIMITED","retryable":true}`},
		{ErrInternal, `{"message":"Internal server error","statusCode":500,"errorCode":"INTERNAL","retryable":true}`},
		{Invalid([]FieldError{{"a", "isUuid", "a must be a UUID", 0}, {"b", "min", "b must not be less than 3", 3}}),
			`{"message":["a must be a UUID","b must not be less than 3"],"error":"Bad Request","statusCode":400,"errorCode":"VALIDATION_FAILED","retryable":false,` +
				`"details":{"brokenRules":[{"field":"a","rule":"isUuid"},{"field":"b","rule":"min","limit":3}]}}`},
		{Conflict(ReasonLastAdmin, "x").With(ErrorDetails{Communities: []string{"a, b", "c"}}),
			`{"message":"x","error":"Conflict","statusCode":409,"errorCode":"LAST_ADMIN","retryable":false,"details":{"communities":["a, b","c"]}}`},
	} {
		if got := string(c.err.HTTPBody()); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
	sameField := Invalid([]FieldError{{"a", "min", "1", 0}, {"a", "isInt", "2", 0}})
	if got, want := string(sameField.Exception("x", nil)), `[{"property":"a","children":[],"constraints":{"isInt":"2","min":"1"}}]`; got != want {
		t.Errorf("got %s", got)
	}
	if got := string(ErrForbidden.Exception("sendMessage", json.RawMessage(`"`+strings.Repeat("x", maxEchoed)+`"`))); strings.Contains(got, "data") {
		t.Error("the exception contains a large payload")
	}
}
