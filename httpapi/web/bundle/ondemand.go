package main

import (
	"fmt"
	"path"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

const onDemandNamespace = "on-demand"

// onDemand returns a plugin that keeps the code of the first load in one file.
//
// esbuild puts two modules into the same file only if the same entry points import them, and every module that loads on
// demand is an entry point. Each screen uses other buttons and fields, so the first load would take dozens of requests.
// The plugin wraps each such module in one that also imports main.tsx. That changes nothing at run time, because
// main.tsx has already run.
func onDemand(clientDir string) api.Plugin {
	return api.Plugin{Name: onDemandNamespace, Setup: func(b api.PluginBuild) {
		b.OnResolve(api.OnResolveOptions{Filter: `^\.`}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
			importer, err := filepath.Rel(clientDir, args.Importer) // an absolute path would be part of the names
			importer = filepath.ToSlash(importer)
			if args.Kind != api.ResolveJSDynamicImport || importer == "boot.ts" {
				return api.OnResolveResult{}, nil // an empty result leaves the import to esbuild
			}
			return api.OnResolveResult{Path: path.Join(path.Dir(importer), args.Path), Namespace: onDemandNamespace}, err
		})
		b.OnLoad(api.OnLoadOptions{Filter: `.`, Namespace: onDemandNamespace}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			contents := fmt.Sprintf(`import "./main"; export * from "./%s";`, args.Path)
			return api.OnLoadResult{Contents: &contents, ResolveDir: clientDir}, nil
		})
	}}
}
