package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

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
	for _, language := range languages {
		fmt.Fprintf(&texts, `%q: () => import("texts/%[1]s"),`, language.Code)
		fmt.Fprintf(&emoji, `%q: () => import(%q),`, language.Code, emojiNames(clientDir, language.Code))
	}
	list, err := json.Marshal(languages)
	return map[string]string{
		"list":  "export const languages = " + string(list),
		"texts": "export const textLoaders = {" + texts.String() + "};",
		"emoji": "export const emojiLoaders = {" + emoji.String() + "};",
	}, err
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
