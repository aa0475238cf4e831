package main

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

func main() {
	webDir := flag.String("dir", "httpapi/web", "folder of the web client")
	outDir := flag.String("out", "", "write the built files to this folder only, to try them with rookery serve --web")
	testsDir := flag.String("tests", "", "write the client's tests to this folder only, for node --test")
	flag.Parse()
	clientDir := filepath.Join(*webDir, "client")
	var err error
	switch {
	case *testsDir != "":
		err = buildInto(*testsDir, clientDir, buildTests)
	case *outDir != "":
		err = buildInto(*outDir, clientDir, build)
	default: // update the committed files
		if err = writeGeneratedSources(*webDir); err == nil {
			err = buildDist(filepath.Join(*webDir, "dist"), clientDir)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "bundle:", err)
		os.Exit(1)
	}
}

// generatedSources returns the files of the client that are derived from package protocol, by path.
func generatedSources() map[string]string {
	return map[string]string{typesFile: clientTypes(), limitsFile: clientLimits()}
}

func writeGeneratedSources(webDir string) error {
	for name, content := range generatedSources() {
		if err := os.WriteFile(filepath.Join(webDir, name), []byte(content), 0o644); err != nil { //nolint:gosec // a source file
			return err
		}
	}
	return nil
}

// buildDist updates the files that the server includes.
func buildDist(distDir, clientDir string) error {
	return buildInto(distDir, clientDir, func(clientDir string) (map[string][]byte, error) {
		files, err := build(clientDir)
		if err != nil {
			return nil, err
		}
		return precompress(files, os.DirFS(distDir)), nil
	})
}

// buildInto builds the sources in clientDir with builder, and replaces the contents of outDir with the resulting files.
// It does not delete outDir itself, because a running server may have that directory open.
func buildInto(outDir, clientDir string, builder func(clientDir string) (files map[string][]byte, err error)) error {
	files, err := builder(clientDir)
	if err != nil {
		return err
	}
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
