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

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

// chunks is where esbuild puts scripts and styles, until they get their stable names.
const chunks = "chunks"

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

// build bundles the sources in clientDir. It returns the files by their paths in dist/.
func build(clientDir string, languages fs.FS) (map[string][]byte, error) {
	clientDir, err := filepath.Abs(clientDir)
	if err != nil {
		return nil, err
	}
	browsers, err := readBrowsers(clientDir)
	if err != nil {
		return nil, err
	}
	options := baseOptions(clientDir, browsers)
	options.Plugins = []api.Plugin{onDemand(clientDir), packagedWorklets(), languageModules(clientDir, languages)}
	files, all, err := bundleModules(options)
	if err != nil {
		return nil, err
	}
	if files[linker.TextKeysFile], err = all.textKeys(); err != nil {
		return nil, err
	}
	for name, s := range all {
		if files[linker.Modules+name+".js"], err = minify(withTextLoading(s.code), browsers); err != nil {
			return nil, err
		}
	}
	// The service worker must be at the root, because it controls only the pages below its own URL, which must never change.
	if files["worker.js"], err = bundleScript(options, "worker.ts"); err != nil {
		return nil, err
	}
	head, err := bundleScript(options, "head.ts")
	if err != nil {
		return nil, err
	}
	if err := addPublic(files, clientDir); err != nil {
		return nil, err
	}
	var links strings.Builder
	for _, name := range all.withImports("main") {
		fmt.Fprintf(&links, `<link rel="modulepreload" href="/%s.js">`, linker.Modules+name)
	}
	placeholders := strings.NewReplacer("{{head.ts}}", "<script>"+strings.TrimSpace(string(head))+"</script>",
		"{{preload}}", links.String())
	files[linker.Page] = []byte(placeholders.Replace(string(files[linker.Page])))
	return files, nil
}

func baseOptions(clientDir string, browsers []api.Engine) api.BuildOptions {
	return api.BuildOptions{
		AbsWorkingDir:     clientDir,
		Bundle:            true,
		Format:            api.FormatESModule,
		Target:            api.ES2022,
		Engines:           browsers,
		Supported:         unsupported,
		JSX:               api.JSXAutomatic,
		JSXImportSource:   "preact",
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		LegalComments:     api.LegalCommentsNone, // the server has all license texts at /notices.txt
		Charset:           api.CharsetUTF8,       // escapes would triple the size of most languages
	}
}

// bundleScript bundles a source into one classic script.
func bundleScript(options api.BuildOptions, source string) ([]byte, error) {
	options.EntryPoints = []string{source}
	options.Format = api.FormatIIFE
	result, err := runEsbuild(options)
	if err != nil {
		return nil, err
	}
	return result.OutputFiles[0].Contents, nil
}

// bundleModules bundles boot.ts and all that it loads. It returns the scripts apart from the styles and the copied files.
func bundleModules(options api.BuildOptions) (map[string][]byte, scripts, error) {
	const asFile = api.LoaderFile
	options.Loader = map[string]api.Loader{
		".woff2": asFile, ".svg": asFile, ".png": asFile, ".mp3": asFile, ".wasm": asFile, ".worklet.js": asFile,
	}
	options.EntryPoints = []string{"boot.ts"}
	options.External = []string{"texts/*"}
	options.Splitting = true
	options.MinifyIdentifiers = false // see minify
	options.Metafile = true
	options.Outdir = "."
	options.PublicPath = "/"
	options.EntryNames = chunks + "/[name]"
	options.ChunkNames = chunks + "/[name]-[hash]"
	options.AssetNames = "assets/[name]-[hash]" // these import nothing, so their hashes don't cascade
	result, err := runEsbuild(options)
	if err != nil {
		return nil, nil, err
	}
	files := map[string][]byte{}
	for _, f := range result.OutputFiles {
		name, err := filepath.Rel(options.AbsWorkingDir, f.Path)
		if err != nil {
			return nil, nil, err
		}
		files[filepath.ToSlash(name)] = f.Contents
	}
	var report struct{ Outputs map[string]output }
	if err := json.Unmarshal([]byte(result.Metafile), &report); err != nil {
		return nil, nil, err
	}
	for _, o := range report.Outputs {
		if o.EntryPoint == "main.tsx" {
			files[linker.Modules+"main.css"] = files[o.CSSBundle] // it also has the styles of the code that loads on demand
		}
	}
	all, err := takeScripts(files, report.Outputs)
	return files, all, err
}

// runEsbuild runs a build. Warnings count as errors, and all of them are joined into one error.
func runEsbuild(options api.BuildOptions) (api.BuildResult, error) {
	result := api.Build(options)
	if messages := slices.Concat(result.Errors, result.Warnings); len(messages) > 0 {
		return result, errors.New(strings.Join(api.FormatMessages(messages, api.FormatMessagesOptions{}), ""))
	}
	return result, nil
}

// addPublic adds the files of client/public.
func addPublic(files map[string][]byte, clientDir string) error {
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
		files[f.Name()] = content
	}
	return nil
}
