package main

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"github.com/rookery-chat/rookery/protocol/locales"
)

// lateNamespaces load with their screens, which few users open.
var lateNamespaces = []string{"audit", "imports"}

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
	english, err := readCatalog(folders, sourceLanguage)
	if err != nil {
		return nil, err
	}
	descriptions, err := fs.Glob(folders, "*/language.json")
	if err != nil {
		return nil, err
	}
	modules := map[string]string{}
	var list, emoji strings.Builder
	for _, name := range descriptions {
		var description struct {
			Name              string `json:"name"`
			MachineTranslated bool   `json:"machineTranslated"`
		}
		if err := readJSON(folders, name, &description); err != nil {
			return nil, err
		}
		code := path.Dir(name)
		translated, err := readCatalog(folders, code)
		if err != nil {
			return nil, err
		}
		addTextModules(modules, code, english, translated)
		fmt.Fprintf(&list, `{code: %q, name: %s, machineTranslated: %t, load: () => import("locales/texts-%[1]s")},`,
			code, toJSON(description.Name), description.MachineTranslated)
		fmt.Fprintf(&emoji, `%q: () => import(%q),`, code, emojiNames(clientDir, code))
	}
	modules["list"] = "export const languages = [" + list.String() + "];"
	modules["emoji"] = "export const emojiLoaders = {" + emoji.String() + "};"
	return modules, nil
}

func addTextModules(modules map[string]string, code string, english, translated *entry) {
	early := &entry{}
	var loaders strings.Builder
	for _, group := range english.children {
		if !slices.Contains(lateNamespaces, group.key) {
			early.children = append(early.children, group)
			continue
		}
		name := group.key + "-" + code
		modules[name] = "export const catalog = " + group.merge(translated.child(group.key))
		fmt.Fprintf(&loaders, `%s: () => import("locales/%s"),`, group.key, name)
	}
	modules["texts-"+code] = fmt.Sprintf("export const direction = %q, late = {%s}, catalog = %s;",
		locales.DirectionOf(code), &loaders, early.merge(translated))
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
