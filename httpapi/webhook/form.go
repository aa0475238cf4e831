package webhook

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"reflect"

	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/charsets"
	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// ErrNoPayload means that a body is neither a JSON object nor a form with fields that a webhook knows.
var ErrNoPayload = errors.New("the body is neither a JSON object nor a form with one in the field payload or payload_json")

// formFields are the texts that a form without JSON can have.
var formFields = []string{"content", "text", "username", "thread_name"}

// Payload returns the repaired JSON of a body that is JSON or a URL-encoded form. Of the content type it reads only the charset,
// because curl and many scripts label JSON as a form.
func Payload(raw []byte, contentType string) ([]byte, error) {
	body := charsets.Decode(raw, contentType)
	if text := bytes.TrimSpace(body); bytes.HasPrefix(text, []byte("{")) {
		return loosejson.Repair(text), nil
	}
	for _, name := range []string{"payload=", "payload_json="} { // curl -d doesn't encode it
		if text, isFirst := bytes.CutPrefix(body, []byte(name)); isFirst && bytes.HasPrefix(text, []byte(`{"`)) {
			if text = loosejson.Repair(text); json.Valid(text) {
				return text, nil
			}
		}
	}
	return FormPayload(parseForm(string(raw), contentType))
}

// FormPayload returns the repaired JSON that the fields of a form contain or stand for.
func FormPayload(form url.Values) ([]byte, error) {
	for _, name := range []string{"payload_json", "payload"} {
		if form.Has(name) {
			return loosejson.Repair([]byte(form.Get(name))), nil
		}
	}
	fields := map[string]string{}
	for _, name := range formFields {
		if form.Has(name) {
			fields[name] = form.Get(name)
		}
	}
	if len(fields) == 0 {
		return nil, ErrNoPayload
	}
	payload, err := json.Marshal(fields)
	return loosejson.Repair(payload), err
}

// decode skips values of the wrong type. The limits of loosejson alone are too high, because they are meant for imports.
func decode(payload []byte, into any) error {
	if err := boundedjson.Check(payload, reflect.TypeOf(into)); err != nil {
		return fmt.Errorf("its %w", err)
	}
	_, err := loosejson.Decode(payload, into)
	return err
}
