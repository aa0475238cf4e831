package linker

import (
	"strings"
	"testing"
	"testing/fstest"
)

func catalogOf(t *testing.T, content string) *entry {
	t.Helper()
	catalog, err := readCatalog(fstest.MapFS{"xx/client/chat.json": {Data: []byte(content)}}, "xx")
	if err != nil {
		t.Fatal(err)
	}
	return catalog.child("chat")
}

func TestTranslationFallsBackToEnglish(t *testing.T) {
	t.Parallel()
	const plural = `{"a_one": "cat", "a_other": "cats"}`
	for _, c := range []struct{ name, english, translated, want string }{
		{"English order", `{"b": "B", "a": "A"}`, `{"a": "1", "b": "2"}`, `{"b":"2","a":"1"}`},
		{"missing and empty", `{"a": {"b": "B"}, "c": "C"}`, `{"c": ""}`, `{"a":{"b":"B"},"c":"C"}`},
		{"BOM and unknown key", `{"a": "A"}`, "\ufeff" + `{"a": "1", "z": "2"}`, `{"a":"1"}`},
		{"wrong shape", `{"a": "A", "b": {"c": "C"}}`, `{"a": {"x": "1"}, "b": "2"}`, `{"a":"A","b":{"c":"C"}}`},
		{"lost placeholder", `{"a": "{{name}}"}`, `{"a": "1"}`, `{"a":[{"other":"1"}]}`},
		{"plural", plural, `{"a_other": "猫"}`, `{"a":[{"other":"猫"}]}`},
		{"no form for fractions", plural, `{"a_many": "kotów"}`, `{"a":[{"many":"kotów","other":"kotów"}]}`},
		{"form for fractions", plural, `{"a_other": "kota", "a_many": "kotów"}`, `{"a":[{"many":"kotów","other":"kota"}]}`},
		{"unfinished plural", plural, `{"a_one": "кот", "a_other": ""}`, `{"a":[{"one":"cat","other":"cats"},"en"]}`},
	} {
		if got := catalogOf(t, c.english).merge(catalogOf(t, c.translated)); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestTextsHaveTypes(t *testing.T) {
	t.Parallel()
	for english, want := range map[string]string{
		`{"a": "A"}`:                     "string",
		`{"a": "{{name}} and {{name}}"}`: "(name: Value) => string",
		`{"a_other": "{{names}} type"}`:  "(values: { count: number; names: Value }) => string",
	} {
		if got := catalogOf(t, english).child("a").typeScript(""); got != want {
			t.Errorf("%s: got %s, want %s", english, got, want)
		}
	}
}

func TestInvalidCatalogIsNamed(t *testing.T) {
	t.Parallel()
	_, err := readCatalog(fstest.MapFS{"fr/client/chat.json": {Data: []byte(`{"a": "A",}`)}}, "fr")
	if err == nil || !strings.Contains(err.Error(), "fr/client/chat.json") {
		t.Errorf("got %v, want an error with the file's name", err)
	}
}
