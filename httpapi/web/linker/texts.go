package linker

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/rookery-chat/rookery/protocol/locales"
)

// TextKeysFile has TextKeys as JSON. Only a client that needs linking has this file.
const TextKeysFile = Modules + "text-keys.json"

// TextKeys says when each text loads. A key names a locale file, such as "poll", or one of its members, such as "poll.question".
type TextKeys struct {
	Early []string            `json:"early"` // before the client runs
	Late  map[string][]string `json:"late"`  // with the script of this name
}

// Language is the content of a language.json.
type Language struct {
	Code              string `json:"code"` // the name of its folder
	Name              string `json:"name"`
	MachineTranslated bool   `json:"machineTranslated"`
}

// Languages lists the languages that have a folder. One without a language.json has no name.
func Languages(folders fs.FS) ([]Language, error) {
	tags := locales.Tags(folders)
	list := make([]Language, len(tags))
	for i, tag := range tags {
		if err := readJSON(folders, tag+"/language.json", &list[i]); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		list[i].Code = tag
	}
	return list, nil
}

func (l linker) addTexts(built, folders fs.FS) error {
	var keys TextKeys
	if err := readJSON(built, TextKeysFile, &keys); err != nil {
		return err
	}
	languages, err := Languages(folders)
	if err != nil {
		return err
	}
	english, err := readCatalog(folders, sourceLanguage)
	if err != nil {
		return err
	}
	early, late := english.only(keys.Early), map[string]*entry{}
	for script, keys := range keys.Late {
		late[script] = english.only(keys)
	}
	for _, language := range languages {
		translated, err := readCatalog(folders, language.Code)
		if err != nil {
			return err
		}
		name, urls := "texts-"+language.Code, map[string]string{}
		for script, texts := range late {
			urls[ImportPrefix+script] = l.add(script+"-"+name+".js", []byte("export const catalog="+texts.merge(translated)))
		}
		l.imports["texts/"+language.Code] = l.add(name+".js", []byte(languageModule(language.Code, early.merge(translated), urls)))
	}
	return nil
}

// AllTexts returns a module with every text of a language, for tests that run without a page.
func AllTexts(folders fs.FS, code string) (string, error) {
	english, err := readCatalog(folders, sourceLanguage)
	if err != nil {
		return "", err
	}
	translated, err := readCatalog(folders, code)
	if err != nil {
		return "", err
	}
	return languageModule(code, english.merge(translated), map[string]string{}), nil
}

// languageModule returns a LanguageModule of client/text/locales.d.ts.
func languageModule(code, catalog string, lateURLs map[string]string) string {
	return fmt.Sprintf("export const direction=%q,late=%s,catalog=%s", locales.DirectionOf(code), toJSON(lateURLs), catalog)
}

// only returns the part of a catalog that the keys name.
func (e *entry) only(keys []string) *entry {
	part := &entry{}
	for _, file := range e.children {
		isWhole := slices.Contains(keys, file.key)
		for _, member := range file.children {
			if isWhole || slices.Contains(keys, file.key+"."+member.key) {
				group := part.child(file.key)
				group.children = append(group.children, member)
			}
		}
	}
	return part
}
