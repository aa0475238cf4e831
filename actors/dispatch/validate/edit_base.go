package validate

import (
	"cmp"
	"encoding/json"
	"reflect"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// decodeBase returns the base of a request, or nil if it has none. sent has the values of the body at the indexes of Decoder.fields.
func (d *Decoder) decodeBase(body json.RawMessage, sent []jsonValue, errs *requestErrors) *protocol.Base {
	object := gjson.GetBytes(body, protocol.BaseField)
	if object.Type != gjson.Null && !object.IsObject() {
		failed := protocol.FieldError{Field: protocol.BaseField, Rule: "isObject", Message: "base must be an object"}
		errs.fields = append(errs.fields, failed)
		return nil
	}
	base, hasBase := &protocol.Base{Fields: map[string]json.RawMessage{}}, object.IsObject()
	before := d.splitBody(json.RawMessage(object.Raw))
	for i := range d.fields {
		f := &d.fields[i]
		declared := d.op.Request().Field(f.index)
		if alias := declared.Tag.Get("baseAlias"); alias != "" && !before[i].Exists() {
			before[i] = gjson.GetBytes(body, alias)
			hasBase = hasBase || before[i].Exists()
		}
		if err := boundedjson.Check([]byte(before[i].Raw), declared.Type); err != nil {
			errs.overLimit = cmp.Or(errs.overLimit, protocol.BadRequest(protocol.ReasonValidationFailed, err.Error()))
			return nil
		}
		addToBase(base, f.name, declared.Type, sent[i], before[i])
	}
	if !hasBase {
		return nil
	}
	return base
}

func addToBase(base *protocol.Base, name string, t reflect.Type, sent, before jsonValue) {
	switch {
	case !sent.Exists(): // the field keeps its value, whatever the base says
	case protocol.MergesByField(t):
		for inner := range t.Fields() {
			key, _, _ := strings.Cut(inner.Tag.Get("json"), ",")
			addToBase(base, name+"."+key, inner.Type, sent.Get(key), before.Get(key))
		}
	default:
		base.Fields[name] = json.RawMessage(before.Raw)
	}
}
