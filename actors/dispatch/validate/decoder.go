package validate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"

	"github.com/tidwall/gjson"
	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/names"
)

var errNUL = protocol.BadRequest(protocol.ReasonValidationFailed, "NUL characters are not allowed")

// Decoder builds the commands of one operation from raw input.
type Decoder struct {
	op      *protocol.Operation
	command reflect.Type // protocol.Command[request type]

	idField, callerField, reqField, invalidField int // indexes of these fields in command

	acceptsBase bool

	fields []field        // of the request type
	byName map[string]int // from the JSON name of a field to its index in fields

	keyField   int // index in fields of the id from which the dispatcher finds the actor; -1: none
	groupField int // index in fields of directMessageGroupId, which a request may send instead of channelId; -1: none
	newIDField int // index in the request type of the id that Decode generates for a new row; -1: none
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

// NewDecoder returns the Decoder of an operation. It panics when the request type does not fit the operation.
func NewDecoder(op *protocol.Operation) *Decoder {
	d := &Decoder{
		op: op, command: op.Command(), acceptsBase: op.AcceptsBase(),
		byName: map[string]int{}, keyField: -1, groupField: -1, newIDField: -1,
	}
	d.idField, d.callerField = fieldIndex(d.command, "ID"), fieldIndex(d.command, "Caller")
	d.reqField, d.invalidField = fieldIndex(d.command, "Req"), fieldIndex(d.command, "Invalid")
	d.compile(op.Request())
	keyIsField := !strings.HasPrefix(string(op.Key), "@") // Key names a request field, or is a constant such as "@caller"
	if op.Home != protocol.KindEdge && keyIsField && d.keyField < 0 {
		panic(fmt.Sprintf("validate: %s has no field %q", op.Name, op.Key))
	}
	return d
}

// compile fills d.fields, and the indexes that refer to the request, from the struct tags of the request type.
func (d *Decoder) compile(request reflect.Type) {
	for i := range request.NumField() {
		f := request.Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "-" { // clients do not send this field
			if f.Tag.Get("cbor") == "id" { // marks the id that Decode generates
				d.newIDField = i
			}
			continue
		}
		if protocol.Key(name) == d.op.Key {
			d.keyField = len(d.fields)
		}
		if d.op.Locate == protocol.LocatePlace && name == "directMessageGroupId" { // the request may name a channel or a group
			d.groupField = len(d.fields)
		}
		d.byName[name] = len(d.fields)
		if alias := f.Tag.Get("alias"); alias != "" {
			d.byName[alias] = len(d.fields)
		}
		d.fields = append(d.fields, field{
			name: name, path: f.Tag.Get("path"), query: f.Tag.Get("query"), index: i,
			queryText: f.Tag.Get("query") != "" && f.Type.Kind() == reflect.String,
			rules:     compileRules(name, f.Tag.Get("rule"), f.Type), patch: isPatch(f.Type), set: setterOf(f.Type),
		})
	}
}

func fieldIndex(t reflect.Type, name string) int {
	f, ok := t.FieldByName(name)
	if !ok {
		panic(fmt.Sprintf("validate: %v has no field %s", t, name))
	}
	return f.Index[0]
}

// Result is a decoded request.
type Result struct {
	Command any             // a *protocol.Command[Req]
	Invalid *protocol.Error // the same as in Command; nil: the request is valid
	Key     string          // what the client sent in the field that Operation.Key names; empty: missing or not a string
	Group   string          // the same for directMessageGroupId, if the operation has protocol.LocatePlace
	NewID   protocol.AnyID  // generated for what the operation creates; zero: it creates nothing
}

type requestErrors struct {
	parameter *protocol.Error       // a bad path or query parameter, or a NUL character; if set, the client gets only this error
	fields    []protocol.FieldError // of fields that break rules
	overLimit *protocol.Error       // if set, no list or object is decoded
}

// Decode builds the command of a request. The command of an invalid request has the error and only the valid fields.
func (d *Decoder) Decode(caller protocol.Caller, in protocol.Input) Result {
	command := reflect.New(d.command)
	result, cmd := Result{Command: command.Interface()}, command.Elem()
	cmd.Field(d.idField).SetUint(rand.Uint64()) // identifies the command if it reaches the actor twice
	*cmd.Field(d.callerField).Addr().Interface().(*protocol.Caller) = caller
	req := cmd.Field(d.reqField)
	inBody := d.splitBody(in.Body)
	errs := requestErrors{fields: unappliedFailures(in.Body, unappliedFields[d.op])}
	if err := boundedjson.Check(in.Body, req.Type()); err != nil {
		errs.overLimit = protocol.BadRequest(protocol.ReasonValidationFailed, err.Error())
	}
	for i := range d.fields {
		field := &d.fields[i]
		v := field.valueIn(in, inBody[i])
		switch i {
		case d.keyField:
			result.Key = v.Str
		case d.groupField:
			result.Group = v.Str
		}
		field.decode(v, req.Field(field.index), &errs)
	}
	if d.acceptsBase {
		cmd.FieldByName("Base").Set(reflect.ValueOf(d.decodeBase(in.Body, inBody, &errs)))
	}
	if hasNUL(in.Body) { // field.convert checks only top-level strings, not those inside arrays and objects
		errs.parameter = errNUL
	}
	result.Invalid = cmp.Or(errs.parameter, protocol.Invalid(errs.fields), errs.overLimit)
	*cmd.Field(d.invalidField).Addr().Interface().(**protocol.Error) = result.Invalid
	if d.newIDField >= 0 {
		result.NewID = protocol.NewID[protocol.AnyID]()
		dst := req.Field(d.newIDField) // has a specific id type, such as protocol.InviteID
		dst.Set(reflect.ValueOf([16]byte(result.NewID)).Convert(dst.Type()))
	}
	return result
}

// decode checks the value of a field and stores it in dst, the field of the request. It records errors in *errs.
func (f *field) decode(v jsonValue, dst reflect.Value, errs *requestErrors) {
	v, ok := f.convert(v, errs)
	if !ok {
		return
	}
	if failed := f.rules.failures(f.name, v); failed != nil {
		errs.fields = append(errs.fields, failed...)
		return
	}
	if errs.overLimit != nil && v.Type == gjson.JSON {
		return
	}
	isNullOrMissing := v.Type == gjson.Null
	mustSet := !isNullOrMissing || (f.patch && v.Exists()) // a null sent for a Patch deletes the stored value
	if mustSet && !f.set(dst, v) {
		errs.fields = append(errs.fields, protocol.FieldError{Field: f.name, Rule: "isValid", Message: f.name + " is not valid"})
	}
}

// splitBody returns the values of a JSON body at the indexes of Decoder.fields. The last value of a repeated name counts. A
// body that is not an object has no fields, as existing clients expect.
func (d *Decoder) splitBody(body json.RawMessage) []jsonValue {
	values := make([]jsonValue, len(d.fields))
	if object := gjson.ParseBytes(body); object.IsObject() {
		object.ForEach(func(name, v jsonValue) bool {
			if i, known := d.byName[name.Str]; known {
				values[i] = v
			}
			return true
		})
	}
	return values
}

// valueIn returns the value that the client sent for the field. inBody is its value in the body. The path wins over
// the query, and the query over the body, because a body must not replace an id in the path.
func (f *field) valueIn(in protocol.Input, inBody jsonValue) jsonValue {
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
func (f *field) convert(v jsonValue, errs *requestErrors) (converted jsonValue, ok bool) {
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
	case (f.rules.queryUUID || f.rules.optionalBlank && f.query != "") && isBlank(v): // an empty parameter counts as a missing one
		return v, false
	case f.rules.queryUUID && !isID(v):
		errs.parameter = protocol.ErrBadUUIDInQuery
		return v, false
	case f.rules.queryInt != nil: // the field is an integer in the query
		n, isValid := f.rules.queryInt.read(v)
		if !isValid {
			errs.parameter = protocol.ErrBadQueryInt
		}
		return jsonValue{Type: gjson.Number, Num: n}, true
	case f.rules.numeric: // a number may be sent as text, such as "12"
		return parseNumericText(v), true
	case f.rules.endOfDay: // a date without a time means the end of that day
		return endOfDay(v), true
	}
	return v, true
}
