package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing/fstest"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

const textTypesFile = "client/text/types.ts"

func main() {
	webDir := flag.String("dir", "httpapi/web", "folder of the web client")
	outDir := flag.String("out", "", "write the built files to this folder only, to try them with rookery serve --web")
	testsDir := flag.String("tests", "", "write the client's tests to this folder only, for node --test")
	localesDir := flag.String("locales", "", "folder of the languages, if not protocol/locales")
	flag.Parse()
	clientDir := filepath.Join(*webDir, "client")
	languages := os.DirFS(cmp.Or(*localesDir, filepath.Join(*webDir, "..", "..", "protocol", "locales")))
	var files map[string][]byte
	var err error
	switch {
	case *testsDir != "":
		files, err = buildTests(clientDir, languages)
	case *outDir != "":
		if files, err = build(clientDir, languages); err == nil {
			files, err = link(files, languages)
		}
	default:
		files, err = buildDist(*webDir, languages)
	}
	if err == nil {
		err = replaceContents(cmp.Or(*testsDir, *outDir, filepath.Join(*webDir, "dist")), files)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "bundle:", err)
		os.Exit(1)
	}
}

// generatedSources returns the files of the client that are derived from package protocol and the English texts, by path.
func generatedSources(languages fs.FS) (map[string]string, error) {
	textTypes, err := linker.TextTypes(languages)
	if err != nil {
		return nil, err
	}
	types, err := clientTypes()
	return map[string]string{
		typesFile: types, operationsFile: clientOperations(), limitsFile: clientLimits(), dictionaryFile: clientDictionary,
		textTypesFile: textTypes,
	}, err
}

// buildDist updates the generated sources, and returns the files that the server includes.
func buildDist(webDir string, languages fs.FS) (map[string][]byte, error) {
	sources, err := generatedSources(languages)
	if err != nil {
		return nil, err
	}
	for name, content := range sources {
		if err := os.WriteFile(filepath.Join(webDir, name), []byte(content), 0o644); err != nil { //nolint:gosec // a source file
			return nil, err
		}
	}
	files, err := build(filepath.Join(webDir, "client"), languages)
	if err != nil {
		return nil, err
	}
	return precompress(files, os.DirFS(filepath.Join(webDir, "dist"))), nil
}

// link returns built files as browsers get them, so that any web server can serve them.
func link(built map[string][]byte, languages fs.FS) (map[string][]byte, error) {
	folder, files := fstest.MapFS{}, map[string][]byte{}
	for name, content := range built {
		folder[name] = &fstest.MapFile{Data: content}
		if !strings.HasPrefix(name, linker.Modules) {
			files[name] = content
		}
	}
	linked, err := linker.Link(folder, languages)
	maps.Copy(files, linked)
	return files, err
}

// replaceContents keeps outDir itself, because a running server may have that directory open.
func replaceContents(outDir string, files map[string][]byte) error {
	old, err := os.ReadDir(outDir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, entry := range old {
		if err := os.RemoveAll(filepath.Join(outDir, entry.Name())); err != nil {
			return err
		}
	}
	for name, content := range files {
		path := filepath.Join(outDir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil { //nolint:gosec // read by everybody
			return err
		}
		if err := os.WriteFile(path, content, 0o644); err != nil { //nolint:gosec // read by everybody
			return err
		}
	}
	return nil
}
