package locales

import (
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/language"
	"golang.org/x/text/transform"
)

// Files has a folder for each language.
//
//go:embed */language.json */server/*.json */client/*.json
var Files embed.FS

var embedded = func() languages {
	all, err := load(Files)
	if err != nil {
		panic(err)
	}
	return all
}()

// Language has the texts of one language. Those that it lacks are English.
type Language struct {
	Tag       string // the name of its folder
	Direction string // "ltr" or "rtl"

	parsed  language.Tag
	texts   map[string]string // by file and key, such as "push.call.title"
	english *Language
}

// languages has English first.
type languages []*Language

// All returns every language.
func All() []*Language { return slices.Clone(embedded) }

var rightToLeftScripts = []string{"Adlm", "Arab", "Hebr", "Mand", "Nkoo", "Rohg", "Syrc", "Thaa"}

// DirectionOf returns "ltr" or "rtl", by the script of a tag.
func DirectionOf(tag string) string {
	if script, _ := language.Make(tag).Script(); slices.Contains(rightToLeftScripts, script.String()) {
		return "rtl"
	}
	return "ltr"
}

// Tags lists the folders that have texts or a language.json. Weblate adds a language without that file.
func Tags(folders fs.FS) (tags []string) {
	for _, pattern := range []string{"*/language.json", "*/server/*.json", "*/client/*.json"} {
		names, _ := fs.Glob(folders, pattern) // fails only for a bad pattern
		for _, name := range names {
			tag, _, _ := strings.Cut(name, "/")
			tags = append(tags, tag)
		}
	}
	slices.Sort(tags)
	return slices.Compact(tags)
}

func load(folders fs.FS) (languages, error) {
	english, err := loadLanguage(folders, "en")
	if err != nil {
		return nil, err
	}
	english.english = english
	all := languages{english}
	for _, tag := range Tags(folders) {
		if tag != english.Tag {
			l, err := loadLanguage(folders, tag)
			if err != nil {
				return nil, err
			}
			l.english, all = english, append(all, l)
		}
	}
	return all, nil
}

func loadLanguage(folders fs.FS, tag string) (*Language, error) {
	l := &Language{Tag: tag, Direction: DirectionOf(tag), parsed: language.Make(tag), texts: map[string]string{}}
	names, err := fs.Glob(folders, tag+"/server/*.json")
	for _, name := range names {
		content, err := fs.ReadFile(folders, name)
		if err != nil {
			return nil, err
		}
		content, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), content)
		var tree map[string]any
		if err := json.Unmarshal(content, &tree); err != nil {
			return nil, fmt.Errorf("read %s: %w", name, err)
		}
		l.add(strings.TrimSuffix(path.Base(name), ".json"), tree)
	}
	return l, err
}

func (l *Language) add(prefix string, tree map[string]any) {
	for key, value := range tree {
		switch value := value.(type) {
		case string:
			l.texts[prefix+"."+key] = value
		case map[string]any:
			l.add(prefix+"."+key, value)
		}
	}
}
