package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// isLate reports whether a style file is late: it loads together with the script that imports it, not with the first
// page. The lists name what the first page seldom or never needs, such as embeds (cards in messages).
func isLate(style string) bool {
	lateFolders := []string{"account", "console", "import", "instance", "manage", "settings"}
	lateFiles := []string{"embed.module.css", "cut.module.css", "clips.module.css"}
	return slices.Contains(lateFolders, filepath.Base(filepath.Dir(style))) || slices.Contains(lateFiles, filepath.Base(style))
}

// lateStyles turns late styles into scripts that add them to the page.
var lateStyles = api.Plugin{Name: "late styles", Setup: func(b api.PluginBuild) {
	b.OnLoad(api.OnLoadOptions{Filter: `\.module\.css$`}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
		if !isLate(args.Path) {
			return api.OnLoadResult{}, nil // an empty result lets esbuild load the file itself
		}
		script, err := styleScript(args.Path)
		return api.OnLoadResult{Contents: &script, Loader: api.LoaderJS}, err
	})
}}

// localClass matches a class selector in the output of esbuild, which prefixes each class with its file name: .title in
// embed.module.css becomes .embed_title. Group 1 is the whole name (embed_title), and group 2 the name in the source
// (title). A hyphen in the file name becomes an underscore.
var localClass = regexp.MustCompile(`\.([a-z_]+_([A-Za-z]+))`)

// styleScript returns a script that exports the class names of a CSS module and adds its rules to the page. It prefixes
// each class with the name of the folder, because a module in another folder may have the same file name and classes.
func styleScript(path string) (string, error) {
	folder := filepath.Dir(path)
	result, err := runEsbuild(api.BuildOptions{
		EntryPoints: []string{path}, Bundle: true, Outdir: folder, Engines: browsers,
		MinifyWhitespace: true, MinifySyntax: true,
	})
	if err != nil {
		return "", err
	}
	rules := strings.TrimSpace(string(result.OutputFiles[0].Contents))
	// In the folder chat, .embed_title becomes .chatembed_title, which localClass matches too.
	rules = localClass.ReplaceAllString(rules, "."+filepath.Base(folder)+"$1")
	classes := map[string]string{} // for example "title": "chatembed_title"
	for _, match := range localClass.FindAllStringSubmatch(rules, -1) {
		fullName, sourceName := match[1], match[2]
		classes[sourceName] = fullName
	}
	var script strings.Builder
	for _, name := range slices.Sorted(maps.Keys(classes)) {
		fmt.Fprintf(&script, "export const %s = %q;\n", name, classes[name])
	}
	rulesLiteral, err := json.Marshal(rules) // a JSON string is also a string literal of JavaScript
	if err != nil {
		return "", err
	}
	fmt.Fprintf(&script, "const sheet = new CSSStyleSheet();\nsheet.replaceSync(%s);\n", rulesLiteral)
	script.WriteString("document.adoptedStyleSheets.push(sheet);\n")
	return script.String(), nil
}
