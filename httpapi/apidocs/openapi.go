package apidocs

import (
	"encoding/json"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Entry is a public route that is not an operation of package protocol.
type Entry struct {
	Method        string
	Path          string
	ID            string // id in the document, such as AppController_getHello
	Summary       string
	Type          string       // media type of a text body; not used with Reply
	Reply         reflect.Type // type of a JSON body; nil: the body is text
	OtherStatuses []int        // statuses that the route returns besides 200; they have the same body
}

// Config configures OpenAPI and AsyncAPI.
type Config struct {
	Version    string // of the server
	Operations []*protocol.Operation
	Entries    []Entry
	// Limits describes the rate limits of a class of operations. It returns "" if the class has none.
	Limits func(protocol.RateClass) string
	// SocketLimits is like Limits, for the requests of a socket.
	SocketLimits func(protocol.RateClass) string
}

const jsonType = "application/json"

// object is a JSON object in the document.
type object = map[string]any

// document is an OpenAPI document under construction.
type document struct {
	cfg     Config
	schemas *schemas
	paths   map[string]object // descriptions of routes, by path and method
	tags    map[string]bool   // set of the OpenAPI tags, such as "User", by which the page groups the routes
}

// OpenAPI returns the OpenAPI 3.1 document of the REST API. It fails if a type cannot be described.
func OpenAPI(cfg Config) ([]byte, error) {
	d := &document{cfg: cfg, schemas: newSchemas(openAPIName), paths: map[string]object{}, tags: map[string]bool{}}
	for _, op := range cfg.Operations {
		if op.Method != "" { // an operation without a method is not available over REST
			d.add(op.Method, op.Path, operationID(op.Name), d.operation(op))
		}
	}
	for _, e := range cfg.Entries {
		d.add(e.Method, e.Path, e.ID, d.entry(e))
	}
	components := d.components()
	if d.schemas.err != nil {
		return nil, d.schemas.err
	}
	var tags []object
	for _, tag := range slices.Sorted(maps.Keys(d.tags)) {
		tags = append(tags, object{"name": tag})
	}
	return json.Marshal(object{
		"openapi": "3.1.0", "info": object{"title": "Rookery", "version": cfg.Version, "description": about},
		"paths": d.paths, "components": components, "tags": tags,
	})
}

// about is the description of the whole API.
const about = "Send the `accessToken` of `POST /api/auth/login`, or a bot's token, as `Authorization: Bearer TOKEN`. " +
	"With `X-Client-Type: app`, the routes under /api/auth return the refresh token in the body instead of a cookie, " +
	"and `X-Device-Name` names the login. " +
	"Errors have the shape of the Error schema in /api/openapi.json, which lists every errorCode; " +
	"a failed validation lists its texts in `message`. " +
	"If a request counts against rate limits and none refuses it, the response has the headers X-RateLimit-Limit-*, " +
	"X-RateLimit-Remaining-* and X-RateLimit-Reset-*, where * is short, medium or long. " +
	"GET answers have an ETag, HEAD is answered by the GET route."

// add adds the description of a route to the document.
func (d *document) add(method, path, id string, description object) {
	tag := tagOf(id)
	d.tags[tag] = true
	description["operationId"], description["tags"] = id, []string{tag}
	if d.paths[path] == nil {
		d.paths[path] = object{}
	}
	d.paths[path][strings.ToLower(method)] = description
}

// operation describes an operation of package protocol.
func (d *document) operation(op *protocol.Operation) object {
	o := object{"summary": summaryOf(op), "description": d.description(op), "security": security(op), "x-name": op.Name}
	parameterFields, bodyFields := splitRequest(op.Request())
	var parameters []parameter
	for _, f := range parameterFields {
		parameters = append(parameters, d.parameter(f))
	}
	if len(parameters) > 0 {
		o["parameters"] = parameters
	}
	if requestBody := d.requestBody(op, bodyFields); requestBody != nil {
		o["requestBody"] = requestBody
	}
	responses := d.successes(op)
	for _, status := range errorStatuses(op, len(parameters) > 0, len(bodyFields) > 0) {
		responses[strconv.Itoa(status)] = object{"$ref": "#/components/responses/" + errorNames[status]}
	}
	o["responses"] = responses
	return o
}

// entry describes a route that is not an operation of package protocol.
func (d *document) entry(e Entry) object {
	body := content(e.Type, object{"type": "string"})
	if e.Reply != nil {
		body = content(jsonType, d.schemas.of(e.Reply, inReply))
	}
	responses := object{}
	for _, status := range append([]int{http.StatusOK}, e.OtherStatuses...) {
		responses[strconv.Itoa(status)] = response(status, body)
	}
	return object{"summary": e.Summary, "security": noSecurity, "responses": responses}
}

// content describes a body with one media type.
func content(mediaType string, schema object) object {
	return object{mediaType: object{"schema": schema}}
}

// response describes a response. Pass nil as content if the response has no body.
func response(status int, content object) object {
	r := object{"description": http.StatusText(status)}
	if content != nil {
		r["content"] = content
	}
	return r
}

var fileSchema = object{"type": "string", "format": "binary"}

// description returns the free text about an operation. It covers what OpenAPI has no fields for: the permission, the
// rate limits, and the operation's names in the socket protocols.
func (d *document) description(op *protocol.Operation) string {
	text := explain(op, d.cfg.Limits(op.Rate))
	if !op.RESTOnly {
		text += " Native websocket: `" + op.Name + "`."
	}
	if op.Event != "" {
		text += " Socket.IO: `" + op.Event + "`."
	}
	return strings.TrimSpace(text)
}

// Names of the ways to authenticate.
const (
	bearerScheme     = "bearer"
	cookieScheme     = "cookie"
	signedLinkScheme = "signedLink"
)

// noSecurity is how OpenAPI says that a route needs no authentication: a list with one empty requirement.
var noSecurity = []object{{}}

// security returns the ways in which a client may authenticate. Each has a list of the scopes that it needs, which is
// always empty here.
func security(op *protocol.Operation) []object {
	if op.Public {
		return noSecurity
	}
	ways := []object{{bearerScheme: []string{}}, {cookieScheme: []string{}}}
	switch op.Name {
	case protocol.FileGet.Name, protocol.FileThumbnail.Name, protocol.FileMetadataGet.Name:
		ways = append(ways, object{signedLinkScheme: []string{}})
	}
	return ways
}

// splitRequest splits the fields of a request type into parameters (of the path or query) and body fields.
func splitRequest(request reflect.Type) (parameters, body []field) {
	for _, f := range fieldsOf(request) {
		if f.Tag.Get("path") != "" || f.Tag.Get("query") != "" {
			parameters = append(parameters, f)
		} else {
			body = append(body, f)
		}
	}
	return parameters, body
}

// parsedParameterTypes has the documented types of some parameters that are strings in Go, by parameter name. The
// server parses these strings itself, so that it can return specific errors for malformed values.
var parsedParameterTypes = map[string]string{"durationMinutes": "integer", "unreadOnly": "boolean"}

// parameter is the description of a parameter of the path or query.
type parameter struct {
	Name        string `json:"name"`
	In          string `json:"in"` // "path" or "query"
	Required    bool   `json:"required,omitempty"`
	Schema      object `json:"schema"`
	Description string `json:"description,omitempty"`
}

// parameter describes a field that is a parameter of the path or query. Unlike a field of a body, it cannot be null.
func (d *document) parameter(f field) parameter {
	name, in := f.Tag.Get("path"), "path"
	if name == "" {
		name, in = f.Tag.Get("query"), "query"
	}
	schema := d.schemas.valueOf(f, inRequest)
	if parsedType := parsedParameterTypes[name]; parsedType != "" {
		schema["type"] = parsedType
	}
	return parameter{Name: name, In: in, Required: f.isRequired(inRequest), Schema: schema, Description: f.description()}
}

// requestBody describes the body of a request, or returns nil if there is none. The schema is named after the request
// type, even if the body has only some fields of that type.
func (d *document) requestBody(op *protocol.Operation, fields []field) object {
	if op.Receives != "" { // the body is a file of this type
		return object{"required": true, "content": content(op.Receives, fileSchema)}
	}
	if len(fields) == 0 {
		return nil
	}
	schema := d.schemas.component(op.Request(), fields, inRequest)
	described := object{}
	if fileField := op.Multipart; fileField != "" { // the body is a form with the fields of schema and a file
		file := object{"type": "object", "required": []string{fileField}, "properties": object{fileField: fileSchema}}
		described["content"] = content("multipart/form-data", object{"allOf": []any{schema, file}})
	} else {
		described["content"] = content(jsonType, schema)
	}
	if slices.ContainsFunc(fields, func(f field) bool { return f.isRequired(inRequest) }) {
		described["required"] = true
	}
	return described
}

// successes describes the successful responses of an operation, by status. For a file, it includes the responses to
// range requests (206, 416) and conditional requests (304).
func (d *document) successes(op *protocol.Operation) object {
	if op.Serves != "" { // the response is a file of this type
		file := content(op.Serves, fileSchema)
		return object{
			"200": response(200, file), "206": response(206, file), "304": response(304, nil), "416": response(416, nil),
		}
	}
	status, replyType := op.SuccessStatus(), op.ResponseType()
	var body object
	if replyType != reflect.TypeFor[protocol.None]() && status != http.StatusNoContent {
		body = content(jsonType, d.schemas.of(replyType, inReply))
	}
	success := response(status, body)
	if replyType.Kind() == reflect.Pointer {
		success["description"] = http.StatusText(status) + ", with an empty body if there is none"
	}
	return object{strconv.Itoa(status): success}
}

// errorStatuses returns the statuses of the errors that an operation may return. It derives them from the properties of
// the operation, so some of them may never occur, and rare ones are missing.
func errorStatuses(op *protocol.Operation, hasParameters, hasBody bool) []int {
	all := []int{http.StatusInternalServerError, http.StatusServiceUnavailable}
	if hasParameters || hasBody {
		all = append(all, http.StatusBadRequest)
	}
	if hasParameters || op.Method != http.MethodGet || op.Serves != "" || op.Debug {
		all = append(all, http.StatusNotFound)
	}
	// A public operation can return 401 too, if it checks a password as session.login does. Such operations have a body,
	// and run on the node that receives the request (KindEdge), not in an actor.
	mayCheckPassword := op.Home == protocol.KindEdge && hasBody
	if !op.Public || mayCheckPassword {
		all = append(all, http.StatusUnauthorized)
	}
	if !op.Public || mayCheckPassword { // even without a permission, an operation may refuse bots or old logins
		all = append(all, http.StatusForbidden)
	}
	if op.Method != http.MethodGet {
		all = append(all, http.StatusConflict, http.StatusRequestEntityTooLarge)
	}
	if op.Multipart != "" {
		all = append(all, http.StatusUnprocessableEntity)
	}
	if op.Rate != protocol.RateExempt {
		all = append(all, http.StatusTooManyRequests)
	}
	return all
}

// errorNames has the names of the error descriptions in the components, by status.
var errorNames = map[int]string{
	400: "BadRequest", 401: "Unauthorized", 403: "Forbidden", 404: "NotFound", 409: "Conflict",
	413: "TooLarge", 422: "Unprocessable", 429: "TooManyRequests", 500: "InternalError", 503: "Unavailable",
}

// components returns the schemas, errors and ways to authenticate to which the descriptions of routes refer.
func (d *document) components() object {
	text := object{"type": "string"}
	d.schemas.components["Error"] = object{
		"type": "object", "required": []string{"message", "statusCode"},
		"properties": object{
			"message": object{
				"anyOf":       []object{text, {"type": "array", "items": text}},
				"description": "one text, or the texts of all rules that failed",
			},
			"error":      object{"type": "string", "description": "the name of the status; not in every error"},
			"statusCode": object{"type": "integer"},
			"errorCode": object{
				"type": "string", "examples": protocol.Reasons(), // not an enum: generated clients would refuse new reasons
				"description": "the reason for the error, which stays the same in later releases",
			},
			"retryable":    object{"type": "boolean", "description": "the same request may succeed later"},
			"retryAfterMs": object{"type": "integer", "description": "how long to wait before that, if it is known"},
			"details":      d.schemas.of(reflect.TypeFor[protocol.ErrorDetails](), inReply),
			"limit":        object{"type": "integer", "description": "If the request body is too large: the allowed size in bytes"},
		},
	}
	for alias, name := range schemaAliases { // existing clients know some schemas by several names
		d.schemas.components[alias] = object{"$ref": componentPrefix + name}
	}
	errors := map[string]object{}
	for status, name := range errorNames {
		errors[name] = response(status, object{jsonType: object{}}) // no schema: it would break generated clients
	}
	errors[errorNames[http.StatusTooManyRequests]]["headers"] = object{
		"Retry-After": object{"description": "seconds", "schema": object{"type": "integer"}},
	}
	return object{"schemas": d.schemas.components, "responses": errors, "securitySchemes": object{
		bearerScheme: object{"type": "http", "scheme": "bearer", "bearerFormat": "JWT"},
		cookieScheme: object{
			"type": "apiKey", "in": "cookie", "name": "access_token",
			"description": "A second cookie has the same token, in case another server on the host overwrites this one.",
		},
		signedLinkScheme: object{
			"type": "apiKey", "in": "query", "name": "sig",
			"description": "With `exp` and `uid`: the whole query of a link from /api/file/{id}/signed-url.",
		},
	}}
}
