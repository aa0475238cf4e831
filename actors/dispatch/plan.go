package dispatch

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"time"

	"github.com/tidwall/gjson"
	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// Deadlines of operations. Writes to channels and groups have longDeadline, because they wait out outages of Postgres.
const (
	longDeadline    = 60 * time.Second
	defaultDeadline = 10 * time.Second
)

// slowOperations also have the longDeadline: they store gigabytes, move all clients of a node, or read all messages.
var slowOperations = map[string]bool{
	protocol.ReplayCapture.Name: true, protocol.NodeDrain.Name: true,
	protocol.InstanceStatsGet.Name: true, protocol.StorageInstance.Name: true,
}

var errNUL = protocol.BadRequest(protocol.ReasonValidationFailed, "NUL characters are not allowed")

// plan says how to build the command of an operation from raw input.
type plan struct {
	op          *protocol.Operation
	deadline    time.Duration
	command     reflect.Type // protocol.Command[request type]
	hasPassword bool         // the request has a password, see hashPasswords

	idField, callerField, reqField, invalidField int // indexes of these fields in command

	fields []field        // of the request type
	byName map[string]int // from the JSON name of a field to its index in fields

	keyField   int // index in fields of the id from which locate finds the actor; -1: none
	groupField int // index in fields of directMessageGroupId, which a request may send instead of channelId; -1: none
	newIDField int // index in the request type of the id that decode generates for a new row; -1: none
}

type field struct {
	name      string // in JSON
	path      string // name of the path parameter; empty: not in the path
	query     string // name of the query parameter; empty: not in the query
	index     int    // in the request type
	rules     *ruleSet
	queryText bool   // the field is a query parameter of type string
	patch     bool   // a protocol.Patch, which distinguishes null from a missing field
	set       setter // stores a value in the field; returns false if it does not fit the Go type
}

// newPlan creates the plan of an operation. It panics when the request type does not fit the operation.
func newPlan(op *protocol.Operation) *plan {
	p := &plan{
		op: op, deadline: defaultDeadline, command: op.Command(),
		byName: map[string]int{}, keyField: -1, groupField: -1, newIDField: -1,
	}
	actorKind := op.Home
	writesToPlace := (actorKind == protocol.KindChannel || actorKind == protocol.KindDM) && op.Method != "GET"
	if writesToPlace || slowOperations[op.Name] {
		p.deadline = longDeadline
	}
	p.idField, p.callerField = fieldIndex(p.command, "ID"), fieldIndex(p.command, "Caller")
	p.reqField, p.invalidField = fieldIndex(p.command, "Req"), fieldIndex(p.command, "Invalid")
	p.compile(op.Request())
	keyIsField := !strings.HasPrefix(string(op.Key), "@") // Key names a request field, or is a constant such as "@caller"
	if actorKind != protocol.KindEdge && keyIsField && p.keyField < 0 {
		panic(fmt.Sprintf("dispatch: %s has no field %q", op.Name, op.Key))
	}
	return p
}

// compile fills p.fields, and the indexes that refer to the request, from the struct tags of the request type.
func (p *plan) compile(request reflect.Type) {
	for i := range request.NumField() {
		f := request.Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "-" { // clients do not send this field
			if f.Tag.Get("cbor") == "id" { // marks the id that decode generates
				p.newIDField = i
			}
			continue
		}
		p.hasPassword = p.hasPassword || strings.HasSuffix(f.Name, "Password")
		if protocol.Key(name) == p.op.Key {
			p.keyField = len(p.fields)
		}
		if p.op.Locate == protocol.LocatePlace && name == "directMessageGroupId" { // the request may name a channel or a group
			p.groupField = len(p.fields)
		}
		p.byName[name] = len(p.fields)
		p.fields = append(p.fields, field{
			name: name, path: f.Tag.Get("path"), query: f.Tag.Get("query"), index: i,
			queryText: f.Tag.Get("query") != "" && f.Type.Kind() == reflect.String,
			rules:     compileRules(name, f.Tag.Get("rule"), f.Type), patch: isPatch(f.Type), set: setterOf(f.Type),
		})
	}
}

func fieldIndex(t reflect.Type, name string) int {
	f, ok := t.FieldByName(name)
	if !ok {
		panic(fmt.Sprintf("dispatch: %v has no field %s", t, name))
	}
	return f.Index[0]
}

// decoded is a request after plan.decode.
type decoded struct {
	command    reflect.Value   // pointer to a protocol.Command
	key, group string          // what the client sent for plan.keyField and plan.groupField; empty: missing or not a string
	fault      *protocol.Error // nil: the request is valid
	newID      protocol.AnyID  // generated for what the operation creates; zero: it creates nothing
}

type faults struct {
	parameter *protocol.Error       // a bad path or query parameter, or a NUL character; if set, the client gets only this error
	fields    []protocol.FieldError // of fields that break rules
}

// decode builds the command of a request. If the request has a fault, the command has only the valid fields, and the
// fault is in decoded.fault and in Command.Invalid.
func (p *plan) decode(caller protocol.Caller, in protocol.Input) decoded {
	result := decoded{command: reflect.New(p.command)}
	cmd := result.command.Elem()
	cmd.Field(p.idField).SetUint(rand.Uint64()) // identifies the command if it reaches the actor twice
	*cmd.Field(p.callerField).Addr().Interface().(*protocol.Caller) = caller
	req := cmd.Field(p.reqField)
	inBody := p.splitBody(in.Body)
	var errs faults
	for i := range p.fields {
		field := &p.fields[i]
		v := field.valueIn(in, inBody[i])
		switch i {
		case p.keyField:
			result.key = v.Str
		case p.groupField:
			result.group = v.Str
		}
		field.decode(v, req.Field(field.index), &errs)
	}
	if hasNUL(in.Body) { // field.convert checks only top-level strings, not those inside arrays and objects
		errs.parameter = errNUL
	}
	result.fault = cmp.Or(errs.parameter, protocol.Invalid(errs.fields))
	*cmd.Field(p.invalidField).Addr().Interface().(**protocol.Error) = result.fault
	if p.newIDField >= 0 {
		result.newID = protocol.NewID[protocol.AnyID]()
		dst := req.Field(p.newIDField) // has a specific id type, such as protocol.InviteID
		dst.Set(reflect.ValueOf([16]byte(result.newID)).Convert(dst.Type()))
	}
	return result
}

// decode checks the value of a field and stores it in dst, the field of the request. It records errors in *errs.
func (f *field) decode(v value, dst reflect.Value, errs *faults) {
	v, ok := f.convert(v, errs)
	if !ok {
		return
	}
	if failed := f.rules.failures(f.name, v); failed != nil {
		errs.fields = append(errs.fields, failed...)
		return
	}
	isNullOrMissing := v.Type == gjson.Null
	mustSet := !isNullOrMissing || (f.patch && v.Exists()) // a null sent for a Patch deletes the stored value
	if mustSet && !f.set(dst, v) {
		errs.fields = append(errs.fields, protocol.FieldError{Field: f.name, Rule: "isValid", Message: f.name + " is not valid"})
	}
}

// splitBody returns the values of a JSON body at the indexes of plan.fields. The last value of a repeated name counts. A
// body that is not an object has no fields, as existing clients expect.
func (p *plan) splitBody(body json.RawMessage) []value {
	values := make([]value, len(p.fields))
	if object := gjson.ParseBytes(body); object.IsObject() {
		object.ForEach(func(name, v value) bool {
			if i, known := p.byName[name.Str]; known {
				values[i] = v
			}
			return true
		})
	}
	return values
}

// valueIn returns the value that the client sent for the field. inBody is its value in the body. The path wins over
// the query, and the query over the body, because a body must not replace an id in the path.
func (f *field) valueIn(in protocol.Input, inBody value) value {
	if s, ok := in.Path[f.path]; ok && f.path != "" {
		return textValue(s)
	}
	if s, ok := in.Query[f.query]; ok && f.query != "" {
		return textValue(s)
	}
	if f.queryText && (inBody.IsBool() || inBody.Type == gjson.Number) {
		return textValue(inBody.Raw) // a socket sends query parameters in the body, maybe as true instead of "true"
	}
	return inBody
}

// convert prepares a value for the rules: it cleans text, checks ids, and reads numbers and dates from text. ok is false
// when the field must stay empty. If the reason is an error, convert records it in *errs.
func (f *field) convert(v value, errs *faults) (converted value, ok bool) {
	if f.rules.trim {
		v.Str = strings.TrimSpace(v.Str)
	}
	if f.rules.nfc {
		v.Str = norm.NFC.String(v.Str)
	}
	if f.rules.visibleName { // Clean removes invisible characters and extra spaces
		v.Str = cmp.Or(names.Clean(v.Str), v.Str) // if nothing is left, keep the text; ruleSet.failures refuses it
	}
	switch {
	case strings.IndexByte(v.Str, 0) >= 0:
		errs.parameter = errNUL
		return v, false
	case f.rules.pathUUID && !isID(v):
		errs.parameter = protocol.ErrBadPathUUID
		return v, false
	case f.rules.pathID && !isID(v): // unlike pathUUID, no error: the field keeps the zero id, which matches nothing
		return v, false
	case f.rules.queryUUID && isBlank(v): // an id in the query is optional
		return v, false
	case f.rules.queryUUID && !isID(v):
		errs.parameter = protocol.ErrBadUUIDInQuery
		return v, false
	case f.rules.queryInt != nil: // the field is an integer in the query
		n, isValid := f.rules.queryInt.read(v)
		if !isValid {
			errs.parameter = protocol.ErrBadQueryInt
		}
		return value{Type: gjson.Number, Num: n}, true
	case f.rules.numeric: // a number may be sent as text, such as "12"
		return parseNumericText(v), true
	case f.rules.endOfDay: // a date without a time means the end of that day
		return endOfDay(v), true
	}
	return v, true
}
