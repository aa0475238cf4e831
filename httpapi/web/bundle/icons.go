package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

var (
	// iconImport matches `import { Mic, Search as SearchIcon } from "lucide"`, and captures the list.
	iconImport = regexp.MustCompile(`import \{([^}]*)\} from "lucide"`)
	// iconExport matches a line of lucide's index, and captures the names of an icon and its file.
	iconExport = regexp.MustCompile(`export \{([^}]*)\} from '(\./icons/[^']+)'`)
	// iconName matches the name of an icon in both lists.
	iconName = regexp.MustCompile(`\b[A-Z]\w*`)
)

// ownIcons returns a plugin that gives each late module its own copy of the icons that it imports. The index of lucide
// imports all icons, so without the plugin the first page would load the icons of every other page. Copies are smaller
// than the files that esbuild would create for icons that two late modules share.
func ownIcons(clientDir string, first firstPage) (api.Plugin, error) {
	const namespace = "icons"
	lucideDir := filepath.Join(clientDir, "node_modules", "lucide", "dist", "esm")
	fileOfIcon, err := readIconFiles(filepath.Join(lucideDir, "lucide.mjs"))
	return api.Plugin{Name: "icons", Setup: func(b api.PluginBuild) {
		b.OnResolve(api.OnResolveOptions{Filter: `^lucide$`}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
			importer, err := filepath.Rel(clientDir, args.Importer) // an absolute path would be part of the hashes
			return api.OnResolveResult{Path: filepath.ToSlash(importer), Namespace: namespace}, err
		})
		b.OnLoad(api.OnLoadOptions{Filter: `.`, Namespace: namespace}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			importer := filepath.Join(clientDir, args.Path)
			source, err := os.ReadFile(importer)
			query := "" // esbuild treats a file with another query as another module
			if !first[importer] {
				query = "?" + args.Path
			}
			var index strings.Builder
			for _, list := range iconImport.FindAllStringSubmatch(string(source), -1) {
				for _, name := range iconName.FindAllString(list[1], -1) {
					if file, isIcon := fileOfIcon[name]; isIcon {
						fmt.Fprintf(&index, "export { default as %s } from %q;\n", name, file+query)
					}
				}
			}
			contents := index.String()
			return api.OnLoadResult{Contents: &contents, ResolveDir: lucideDir}, err
		})
	}}, err
}

// readIconFiles returns the file of each icon in lucide's index, by the name of the icon.
func readIconFiles(index string) (map[string]string, error) {
	source, err := os.ReadFile(index)
	fileOfIcon := map[string]string{}
	for _, line := range iconExport.FindAllStringSubmatch(string(source), -1) {
		for _, name := range iconName.FindAllString(line[1], -1) {
			fileOfIcon[name] = line[2]
		}
	}
	return fileOfIcon, err
}
