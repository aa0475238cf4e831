package main

import (
	"os"

	"github.com/evanw/esbuild/pkg/api"
)

// packagedWorklets returns a plugin that treats the noise suppressor's worklet like the client's own *.worklet.js files:
// it is copied, and importing it gives its URL.
func packagedWorklets() api.Plugin {
	return api.Plugin{Name: "worklets", Setup: func(b api.PluginBuild) {
		b.OnLoad(api.OnLoadOptions{Filter: `/workletProcessor\.js$`}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			source, err := os.ReadFile(args.Path)
			contents := string(source)
			return api.OnLoadResult{Contents: &contents, Loader: api.LoaderFile}, err
		})
	}}
}
