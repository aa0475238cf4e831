package main

import (
	"encoding/json"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

// firstPage is the set of source files that load with the first page, by absolute path. All other files are "late".
type firstPage map[string]bool

// findFirstPage follows the static imports of main.tsx.
func findFirstPage(clientDir string) (firstPage, error) {
	result, err := runEsbuild(api.BuildOptions{
		AbsWorkingDir: clientDir, EntryPoints: []string{"main.tsx"}, Outdir: assets, Bundle: true, Metafile: true,
		Format: api.FormatESModule, Packages: api.PackagesExternal, External: []string{"*.woff2", "*.worklet.js"},
	})
	if err != nil {
		return nil, err
	}
	var meta struct{ Inputs metaFiles }
	if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
		return nil, err
	}
	found := firstPage{}
	for _, name := range meta.Inputs.appendImports([]string{"main.tsx"}, "main.tsx") {
		found[filepath.Join(clientDir, name)] = true
	}
	return found, nil
}
