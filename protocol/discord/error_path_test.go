package discord

import (
	"encoding/json"
	"errors"
	"testing"
)

func TestTypeErrorNamesItsField(t *testing.T) {
	for body, want := range map[string]string{
		`[]`:                                     "",
		`{"plain":[]}`:                           "plain",
		`{"text":[]}`:                            "text",
		`{"embeds":"x"}`:                         "embeds",
		`{"embeds":[{},{"url":1}]}`:              "embeds.1.url",
		`{"embeds":[{"title":[]}]}`:              "embeds.0.title",
		`{"plain":1.0,"text":{}}`:                "text",
		`{"embeds":[{"author":"x"}]}`:            "embeds.0.author",
		`{"embeds":[{"fields":[{"value":{}}]}]}`: "embeds.0.fields.0.value",
	} {
		var into struct {
			Plain  int               `json:"plain"`
			Text   String            `json:"text"`
			Embeds Optional[[]Embed] `json:"embeds"`
		}
		err := Unmarshal([]byte(body), &into)
		if got, ok := errors.AsType[*json.UnmarshalTypeError](err); !ok || got.Field != want {
			t.Errorf("%s: got %v, want the field %q", body, err, want)
		}
	}
}
