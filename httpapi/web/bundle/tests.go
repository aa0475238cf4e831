package main

import (
	"io/fs"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

// bundledTexts returns a plugin that includes the texts, which a browser gets from the server.
func bundledTexts(languages fs.FS) api.Plugin {
	const namespace = "texts"
	return api.Plugin{Name: namespace, Setup: func(b api.PluginBuild) {
		b.OnResolve(api.OnResolveOptions{Filter: `^texts/`}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
			return api.OnResolveResult{Path: filepath.Base(args.Path), Namespace: namespace}, nil
		})
		b.OnLoad(api.OnLoadOptions{Filter: `.`, Namespace: namespace}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			module, err := linker.AllTexts(languages, args.Path)
			return api.OnLoadResult{Contents: &module}, err
		})
	}}
}

// buildTests bundles each test of the client into a file that Node runs without a browser. client is the directory of
// the client's sources. The result has the content of each file by its name.
func buildTests(client string, languages fs.FS) (map[string][]byte, error) {
	client, err := filepath.Abs(client)
	if err != nil {
		return nil, err
	}
	tests, err := filepath.Glob(filepath.Join(client, "tests", "*.test.ts"))
	if err != nil {
		return nil, err
	}
	tests = append(tests, filepath.Join(client, "tests", "marks.model.ts")) // a Go test runs it against a server
	plugins := []api.Plugin{languageModules(client, languages), bundledTexts(languages)}
	result, err := runEsbuild(api.BuildOptions{
		AbsWorkingDir: client, EntryPoints: tests, Outdir: ".", Bundle: true, Platform: api.PlatformNode,
		Format: api.FormatESModule, Target: api.ES2022, JSX: api.JSXAutomatic, JSXImportSource: "preact", Plugins: plugins,
		OutExtension: map[string]string{".js": ".mjs"},
		Loader:       map[string]api.Loader{".css": api.LoaderLocalCSS, ".svg": api.LoaderDataURL, ".mp3": api.LoaderDataURL},
	})
	if err != nil {
		return nil, err
	}
	// A model runs this script once for each simulated tab, which a module can't do.
	page, err := runEsbuild(api.BuildOptions{
		AbsWorkingDir: client, EntryPoints: []string{"tests/model/page.ts"}, Bundle: true,
		Format: api.FormatIIFE, GlobalName: "page", Target: api.ES2022, Plugins: plugins,
	})
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{"page.js": page.OutputFiles[0].Contents}
	for _, f := range result.OutputFiles {
		if filepath.Ext(f.Path) == ".mjs" { // esbuild also outputs the styles, which Node does not need
			files[filepath.Base(f.Path)] = f.Contents
		}
	}
	return files, nil
}
