package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"unicode"

	"github.com/evanw/esbuild/pkg/api"
	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

// languageModules returns a plugin that turns the folders of the languages into the modules that
// client/text/locales.d.ts declares.
func languageModules(clientDir string, folders fs.FS) api.Plugin {
	const namespace = "locales"
	return api.Plugin{Name: namespace, Setup: func(b api.PluginBuild) {
		modules, err := writeLanguageModules(clientDir, folders)
		b.OnResolve(api.OnResolveOptions{Filter: `^locales/`}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
			return api.OnResolveResult{Path: path.Base(args.Path), Namespace: namespace}, err
		})
		b.OnLoad(api.OnLoadOptions{Filter: `.`, Namespace: namespace}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			return api.OnLoadResult{Contents: new(modules[args.Path]), ResolveDir: clientDir}, nil
		})
	}}
}

// writeLanguageModules returns the source of each module by its name.
func writeLanguageModules(clientDir string, folders fs.FS) (map[string]string, error) {
	languages, err := linker.Languages(folders)
	if err != nil {
		return nil, err
	}
	var texts, emoji strings.Builder
	for i, l := range languages {
		languages[i].Name = cmp.Or(l.Name, ownName(l.Code))
		fmt.Fprintf(&texts, `%q: () => import("texts/%[1]s"),`, l.Code)
		fmt.Fprintf(&emoji, `%q: () => import(%q),`, l.Code, emojiNames(clientDir, l.Code))
	}
	list, err := json.Marshal(languages)
	return map[string]string{
		"list":  "export const languages = " + string(list),
		"texts": "export const textLoaders = {" + texts.String() + "};",
		"emoji": "export const emojiLoaders = {" + emoji.String() + "};",
	}, err
}

// ownName returns the name of a language in that language. It's here and not in the linker, to keep its tables out of the server.
func ownName(code string) string {
	name := []rune(display.Self.Name(language.Make(code)))
	if len(name) == 0 {
		return code
	}
	name[0] = unicode.ToTitle(name[0])
	if strings.Contains(code, "-") { // variants may share a name
		return fmt.Sprintf("%s (%s)", string(name), code)
	}
	return string(name)
}

// emojiNames returns the import path of the emoji names that are closest to a language.
func emojiNames(clientDir, code string) string {
	for subtags := strings.Split(strings.ToLower(code), "-"); len(subtags) > 0; subtags = subtags[:len(subtags)-1] {
		name := "emojibase-data/" + strings.Join(subtags, "-") + "/compact.json"
		if _, err := os.Stat(filepath.Join(clientDir, "node_modules", name)); err == nil {
			return name
		}
	}
	return "emojibase-data/en/compact.json"
}
