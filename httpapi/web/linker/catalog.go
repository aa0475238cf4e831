package linker

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// sourceLanguage defines the keys and placeholders, and has the texts that a translation lacks.
const sourceLanguage = "en"

var (
	pluralKey   = regexp.MustCompile(`^(.+)_(zero|one|two|few|many|other)$`)
	placeholder = regexp.MustCompile(`\{\{(\w+)\}\}`)
)

// entry is a text of a catalog, or a group of entries.
type entry struct {
	key      string
	forms    map[string]string // by plural category. A text without a plural has only "other"
	isPlural bool
	children []*entry // in the order of the file, in which the client lists choices
}

// readCatalog reads the client's texts of a language. Each file becomes a group.
func readCatalog(folders fs.FS, code string) (*entry, error) {
	names, err := fs.Glob(folders, code+"/client/*.json")
	if err != nil {
		return nil, err
	}
	catalog := &entry{}
	for _, name := range names {
		var content json.RawMessage
		if err := readJSON(folders, name, &content); err != nil {
			return nil, err
		}
		catalog.child(strings.TrimSuffix(path.Base(name), ".json")).addAll(gjson.ParseBytes(content))
	}
	return catalog, nil
}

func readJSON(folders fs.FS, name string, into any) error {
	content, err := fs.ReadFile(folders, name)
	if err != nil {
		return err
	}
	content, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	if err := json.Unmarshal(content, into); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

func (e *entry) addAll(object gjson.Result) {
	for key, value := range object.ForEach {
		switch plural := pluralKey.FindStringSubmatch(key.Str); {
		case value.IsObject():
			e.child(key.Str).addAll(value)
		case value.Str == "": // Weblate writes this for an untranslated text
		case plural != nil:
			text := e.child(plural[1])
			text.forms[plural[2]], text.isPlural = value.Str, true
			// Weblate omits "other" where it's only for fractions, as in Russian and Polish.
			if plural[2] == "many" && !text.isText() {
				text.forms["other"] = value.Str
			}
		default:
			e.child(key.Str).forms["other"] = value.Str
		}
	}
}

// child returns the entry with a key, and adds it if it's missing.
func (e *entry) child(key string) *entry {
	if i := slices.IndexFunc(e.children, func(child *entry) bool { return child.key == key }); i >= 0 {
		return e.children[i]
	}
	added := &entry{key: key, forms: map[string]string{}}
	e.children = append(e.children, added)
	return added
}

func (e *entry) isText() bool { return e.forms["other"] != "" }

// arguments returns the sorted names of the values that a text needs.
func (e *entry) arguments() []string {
	var names []string
	if e.isPlural {
		names = append(names, "count")
	}
	for _, form := range e.forms {
		for _, match := range placeholder.FindAllStringSubmatch(form, -1) {
			names = append(names, match[1])
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// merge returns the JSON of an English entry in a translation, as the type Catalog of client/text/compile.ts. Only English
// decides the shape, so a wrong translation can't break the code that reads it.
func (e *entry) merge(translated *entry) string {
	switch {
	case !e.isText():
		members := make([]string, len(e.children))
		for i, child := range e.children {
			members[i] = toJSON(child.key) + ":" + child.merge(translated.child(child.key))
		}
		return "{" + strings.Join(members, ",") + "}"
	case len(e.arguments()) == 0 && translated.isText():
		return toJSON(translated.forms["other"])
	case len(e.arguments()) == 0:
		return toJSON(e.forms["other"])
	case translated.isText():
		return toJSON([]any{translated.forms})
	default:
		return toJSON([]any{e.forms, sourceLanguage})
	}
}

func toJSON(value any) string {
	encoded, _ := json.Marshal(value) //nolint:errchkjson // only strings and collections of them
	return string(encoded)
}
