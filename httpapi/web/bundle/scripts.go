package main

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

// output is a file in esbuild's report of a build.
type output struct {
	EntryPoint string // name of the source file; empty: the file is no entry point
	CSSBundle  string // name of the file with the styles
	Inputs     map[string]struct{}
	Imports    []struct{ Path, Kind string }
}

// script is a bundled module. It still has the identifiers of its sources.
type script struct {
	code         string
	imports      []string // the names of the scripts that it imports statically
	isEntryPoint bool
}

// scripts has the scripts by their stable names.
type scripts map[string]script

var notInName = regexp.MustCompile(`\W+`)

// stableName names a script after one of its sources. No source is in two scripts.
func (o output) stableName() string {
	if _, hasMain := o.Inputs["main.tsx"]; hasMain || o.EntryPoint == "main.tsx" {
		return "main" // whatever else it has, because most scripts import it
	}
	if _, hasTexts := o.Inputs["text/index.ts"]; hasTexts && o.EntryPoint == "" {
		return "text" // likewise
	}
	source := strings.TrimPrefix(o.EntryPoint, onDemandNamespace+":")
	source = strings.TrimSuffix(source, path.Ext(source))
	if source == "" && len(o.Inputs) > 0 {
		source = slices.Min(slices.Collect(maps.Keys(o.Inputs))) // the extension tells it from an entry point
	}
	name := notInName.ReplaceAllString(strings.TrimPrefix(source, "node_modules/"), "-")
	return cmp.Or(strings.Trim(name, "-"), "runtime") // esbuild's own functions have no source
}

// takeScripts removes the scripts from the files of a build, and makes them import each other by their stable names.
func takeScripts(files map[string][]byte, outputs map[string]output) (scripts, error) {
	all := scripts{}
	for file, o := range outputs {
		if path.Dir(file) != chunks || path.Ext(file) != ".js" {
			continue
		}
		if _, hasMain := o.Inputs["main.tsx"]; o.EntryPoint == "main.tsx" && !hasMain {
			continue // it only imports the script that has the code, and would cost a request
		}
		s := script{code: string(files[file]), isEntryPoint: o.EntryPoint != ""}
		for _, i := range o.Imports {
			if path.Dir(i.Path) != chunks {
				continue
			}
			name := outputs[i.Path].stableName()
			s.code = strings.ReplaceAll(s.code, `"/`+i.Path+`"`, `"`+linker.ImportPrefix+name+`"`)
			if i.Kind == "import-statement" {
				s.imports = append(s.imports, name)
			}
		}
		name := o.stableName()
		if _, isTaken := all[name]; isTaken {
			return nil, fmt.Errorf("two scripts would be called %s: rename the source of one", name)
		}
		all[name] = s
	}
	maps.DeleteFunc(files, func(file string, _ []byte) bool { return path.Dir(file) == chunks })
	return all, nil
}

// withImports returns the sorted names of some scripts and of all that they import statically, directly or through others.
func (all scripts) withImports(names ...string) []string {
	for i := 0; i < len(names); i++ {
		for _, name := range all[names[i]].imports {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return names
}

// early returns the names of the scripts that every start needs.
func (all scripts) early() []string { return all.withImports("boot", "main") }

// minify shortens the identifiers of one script, except for its imports and exports. In a whole build, esbuild would
// number those, and one more export would change every script.
func minify(code string, browsers []api.Engine) ([]byte, error) {
	options := baseOptions("", browsers)
	options.Stdin = &api.StdinOptions{Contents: code}
	options.Bundle = false
	result, err := runEsbuild(options)
	if err != nil {
		return nil, err
	}
	return result.OutputFiles[0].Contents, nil
}
