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

// isLateStyle reports whether a style file loads together with the script that imports it, not with the first page.
// Late styles come after main.css, so a rule in main.css overrides a late component only with a more specific selector.
func (first firstPage) isLateStyle(style string) bool { return !first[style] }

// lateStyles returns a plugin that turns late styles into scripts that add them to the page.
func lateStyles(first firstPage, browsers []api.Engine) api.Plugin {
	return api.Plugin{Name: "late styles", Setup: func(b api.PluginBuild) {
		b.OnLoad(api.OnLoadOptions{Filter: `\.module\.css$`}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			if !first.isLateStyle(args.Path) {
				return api.OnLoadResult{}, nil // an empty result lets esbuild load the file itself
			}
			script, err := styleScript(args.Path, browsers)
			return api.OnLoadResult{Contents: &script, Loader: api.LoaderJS}, err
		})
	}}
}

// localClass matches a class selector in the output of esbuild, which prefixes each class with its file name: .title in
// embed.module.css becomes .embed_title. Group 1 is the whole name (embed_title), and group 2 the name in the source
// (title). A hyphen in the file name becomes an underscore.
var localClass = regexp.MustCompile(`\.([a-z_]+_([A-Za-z][A-Za-z0-9]*))`)

// styleScript returns a script that exports the class names of a CSS module and adds its rules to the page. It prefixes
// each class with the name of the folder, because a module in another folder may have the same file name and classes.
func styleScript(path string, browsers []api.Engine) (string, error) {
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
		fmt.Fprintf(&script, "const _%s = %q;\nexport { _%[1]s as %[1]s };\n", name, classes[name]) // a name may be a keyword
	}
	rulesLiteral, err := json.Marshal(rules) // a JSON string is also a string literal of JavaScript
	if err != nil {
		return "", err
	}
	fmt.Fprintf(&script, "const sheet = new CSSStyleSheet();\nsheet.replaceSync(%s);\n", rulesLiteral)
	if stylePosition(path) == 0 {
		script.WriteString("document.adoptedStyleSheets.unshift(sheet);\n")
	} else {
		script.WriteString("document.adoptedStyleSheets.push(sheet);\n")
	}
	return script.String(), nil
}
