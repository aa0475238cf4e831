package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"github.com/evanw/esbuild/pkg/api"
)

// shell is the module with the frame of the page. It is loaded before any page or dialog is imported dynamically.
const shell = "shell/app.tsx"

// dynamicImport matches import("./settings"), and captures the relative path.
var dynamicImport = regexp.MustCompile(`\bimport\("(\.[^"]+)"\)`)

// fewChunks returns a plugin that bundles all scripts of the first page into one file. esbuild calls such files chunks.
// client is the directory with the sources of the web client.
//
// By default, esbuild puts two modules into the same file only if the same entry points import them. A module that is
// imported dynamically counts as an entry point. Suppose the first page has a button and a menu, and a dynamically imported
// dialog uses only the button. Then the button and the menu go into different files. In this way the first page would
// load dozens of files.
//
// The plugin makes the dialog, and every other dynamically imported module, import the shell. Through the shell, they all
// import both the button and the menu, which therefore share one file. At run time the extra import has no effect: the shell
// is already loaded. The texts must run before the shell; the plugin skips them because their path is computed.
func fewChunks(client string) (api.Plugin, error) {
	isDynamic, err := findDynamicImports(client)
	if err != nil {
		return api.Plugin{}, err
	}
	return api.Plugin{Name: "chunks", Setup: func(b api.PluginBuild) {
		b.OnLoad(api.OnLoadOptions{Filter: `\.tsx?$`}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			if !isDynamic[args.Path] {
				return api.OnLoadResult{}, nil // an empty result lets esbuild load the file itself
			}
			source, err := os.ReadFile(args.Path)
			if err != nil {
				return api.OnLoadResult{}, err
			}
			// Use a re-export, because esbuild would remove a plain import that is not used.
			contents := fmt.Sprintf("%s\nexport { App as shell } from %q;", source, filepath.Join(client, shell))
			return api.OnLoadResult{Contents: &contents, Loader: api.LoaderTSX}, nil
		})
	}}, nil
}

// findDynamicImports returns the paths of all modules that other modules of the client import dynamically.
func findDynamicImports(client string) (map[string]bool, error) {
	found := map[string]bool{}
	err := filepath.WalkDir(client, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && entry.Name() == "node_modules" {
			return fs.SkipDir
		}
		ext := filepath.Ext(path)
		isTypeScript := ext == ".ts" || ext == ".tsx"
		if entry.IsDir() || !isTypeScript {
			return nil
		}
		source, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for _, match := range dynamicImport.FindAllStringSubmatch(string(source), -1) {
			module := filepath.Join(filepath.Dir(path), match[1])
			for _, ending := range []string{".ts", ".tsx", "/index.ts"} {
				if _, err := os.Stat(module + ending); err == nil {
					found[module+ending] = true
				}
			}
		}
		return nil
	})
	return found, err
}
