package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// assets is the directory of all files whose names contain a hash of their content.
const assets = "assets"

// unsupported is the syntax that the build refuses, although esbuild believes that all our browsers have it.
var unsupported = map[string]bool{
	// While a module waits, Safari before 27 already runs its second importer, which sees undefined exports
	// (WebKit bug 242740).
	"top-level-await": false,
}

// readBrowsers returns the oldest browsers that the client supports, as far as esbuild knows them.
func readBrowsers(clientDir string) ([]api.Engine, error) {
	content, err := os.ReadFile(filepath.Join(clientDir, "browsers.json"))
	if err != nil {
		return nil, err
	}
	var oldest map[string]string
	err = json.Unmarshal(content, &oldest)
	return []api.Engine{
		{Name: api.EngineChrome, Version: oldest["chrome"]}, {Name: api.EngineFirefox, Version: oldest["firefox"]},
		{Name: api.EngineSafari, Version: oldest["safari"]}, {Name: api.EngineIOS, Version: oldest["safari_ios"]},
	}, err
}

// build bundles the sources in clientDir. It returns the files by URL path, without the leading slash.
func build(clientDir string, languages fs.FS) (map[string][]byte, error) {
	clientDir, err := filepath.Abs(clientDir)
	if err != nil {
		return nil, err
	}
	browsers, err := readBrowsers(clientDir)
	if err != nil {
		return nil, err
	}
	const asFile = api.LoaderFile
	result, err := runEsbuild(api.BuildOptions{
		AbsWorkingDir:     clientDir,
		EntryPoints:       []string{"boot.ts", "look.ts" /* applies the theme before the first paint */, "worker.ts"},
		Outdir:            assets,
		Bundle:            true,
		Splitting:         true,
		Format:            api.FormatESModule,
		Target:            api.ES2022,
		Engines:           browsers,
		Supported:         unsupported,
		JSX:               api.JSXAutomatic,
		JSXImportSource:   "preact",
		Loader:            map[string]api.Loader{".woff2": asFile, ".svg": asFile, ".png": asFile, ".mp3": asFile, ".wasm": asFile, ".worklet.js": asFile},
		PublicPath:        "/" + assets,
		EntryNames:        "[name]-[hash]",
		ChunkNames:        "[name]-[hash]",
		AssetNames:        "[name]-[hash]",
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		LegalComments:     api.LegalCommentsNone, // the server has all license texts at /notices.txt
		Charset:           api.CharsetUTF8,       // escapes would triple the size of most languages
		Metafile:          true,
		Plugins:           []api.Plugin{onDemand(clientDir), packagedWorklets(), languageModules(clientDir, languages)},
	})
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, f := range result.OutputFiles {
		name, err := filepath.Rel(clientDir, f.Path)
		if err != nil {
			return nil, err
		}
		files[filepath.ToSlash(name)] = f.Contents
	}
	// The files in client/public name bundled files by placeholders: {{main.css}} stands for /assets/main-HASH.css.
	placeholders, err := findPlaceholders(result.Metafile)
	if err != nil {
		return nil, err
	}
	for name := range files {
		if strings.HasSuffix(name, ".css") && "/"+name != placeholders["main.css"] {
			delete(files, name) // main.css also has the styles of the code that loads on demand
		}
	}
	// Move the service worker to /worker.js. It must be at the root, because it controls only the pages below its own
	// URL. Its name must have no hash, because its URL must never change.
	worker := strings.TrimPrefix(placeholders["worker.ts"], "/")
	files["worker.js"] = files[worker]
	delete(files, worker)
	return files, addPublic(files, clientDir, placeholders)
}

// runEsbuild runs a build. Warnings count as errors, and all of them are joined into one error.
func runEsbuild(options api.BuildOptions) (api.BuildResult, error) {
	result := api.Build(options)
	if messages := slices.Concat(result.Errors, result.Warnings); len(messages) > 0 {
		return result, errors.New(strings.Join(api.FormatMessages(messages, api.FormatMessagesOptions{}), ""))
	}
	return result, nil
}

// metaFiles describes the files that esbuild has read or written, by name.
type metaFiles map[string]struct {
	EntryPoint string // name of the source file; empty: the file is no entry point
	CSSBundle  string // name of the file with the styles
	Imports    []struct{ Path, Kind string }
}

// findPlaceholders returns the values of the placeholders, such as {{boot.ts}}, that the files in client/public use.
// metafile is esbuild's JSON report of the build.
//
//   - An entry point such as "boot.ts": the URL path of its bundled script.
//   - "main.css": the URL path of the styles of main.tsx.
//   - "preload": HTML links that make browsers fetch main.tsx and its imports while boot.ts loads the texts.
func findPlaceholders(metafile string) (map[string]string, error) {
	var meta struct{ Outputs metaFiles }
	if err := json.Unmarshal([]byte(metafile), &meta); err != nil {
		return nil, err
	}
	placeholders := map[string]string{}
	for name, output := range meta.Outputs {
		if output.EntryPoint == "" {
			continue
		}
		placeholders[output.EntryPoint] = "/" + name
		if output.CSSBundle != "" {
			withoutExtension := strings.TrimSuffix(output.EntryPoint, filepath.Ext(output.EntryPoint))
			placeholders[withoutExtension+".css"] = "/" + output.CSSBundle
		}
	}
	var links []string
	mainScript := strings.TrimPrefix(placeholders["main.tsx"], "/")
	for _, name := range meta.Outputs.appendImports([]string{mainScript}, mainScript) {
		links = append(links, fmt.Sprintf(`<link rel="modulepreload" href="/%s">`, name))
	}
	placeholders["preload"] = strings.Join(links, "\n")
	return placeholders, nil
}

// appendImports appends the names of all scripts that a script imports statically, directly or through others.
func (f metaFiles) appendImports(list []string, name string) []string {
	for _, i := range f[name].Imports {
		if i.Kind == "import-statement" && !slices.Contains(list, i.Path) {
			list = f.appendImports(append(list, i.Path), i.Path)
		}
	}
	return list
}

// addPublic adds the files of client/public. In text files it replaces placeholders such as {{boot.ts}}.
func addPublic(files map[string][]byte, clientDir string, placeholders map[string]string) error {
	public := filepath.Join(clientDir, "public")
	list, err := os.ReadDir(public)
	if err != nil {
		return err
	}
	for _, f := range list {
		content, err := os.ReadFile(filepath.Join(public, f.Name()))
		if err != nil {
			return err
		}
		switch filepath.Ext(f.Name()) {
		case ".html", ".js", ".webmanifest":
			text := string(content)
			for name, replacement := range placeholders {
				text = strings.ReplaceAll(text, "{{"+name+"}}", replacement)
			}
			if _, rest, hasUnknownPlaceholder := strings.Cut(text, "{{"); hasUnknownPlaceholder {
				return fmt.Errorf("%s: no entry point is called %.20s", f.Name(), rest)
			}
			content = []byte(text)
		}
		files[f.Name()] = content
	}
	return nil
}
