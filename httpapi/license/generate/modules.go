package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
)

// platforms differ in the modules that they link. On macOS only a build with cgo has the media server.
var platforms = [][]string{
	{"GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0"},
	{"GOOS=linux", "GOARCH=arm64", "CGO_ENABLED=0"},
	{"GOOS=darwin", "GOARCH=arm64", "CGO_ENABLED=1"},
}

// module is a Go module that the server links.
type module struct {
	dir     string
	folders map[string]bool // those of its linked packages and all above them, relative to dir
}

// moduleNotices returns the notices of all linked modules. It fails if one has no license.
func moduleNotices(root string) ([]notice, error) {
	modules, err := linkedModules(root)
	if err != nil {
		return nil, err
	}
	var notices []notice
	for _, name := range slices.Sorted(maps.Keys(modules)) {
		for _, folder := range slices.Sorted(maps.Keys(modules[name].folders)) {
			found, hasLicense, err := readNotices(name, modules[name].dir, folder)
			if err != nil {
				return nil, err
			}
			if folder == "." && !hasLicense {
				return nil, fmt.Errorf("the module %s has no license file", name)
			}
			notices = append(notices, found...)
		}
	}
	return notices, nil
}

// linkedModules returns the modules that the server links on any of the platforms, by PATH@VERSION.
func linkedModules(root string) (map[string]module, error) {
	const format = "{{with .Module}}{{if not .Main}}{{.Path}}@{{.Version}}\t{{.Dir}}\t{{$.Dir}}{{end}}{{end}}"
	modules := map[string]module{}
	for _, platform := range platforms {
		list := exec.CommandContext(context.Background(), "go", "list", "-tags=", "-buildvcs=false", "-deps", "-f", format, "./cmd/rookery")
		list.Dir, list.Env, list.Stderr = root, append(os.Environ(), platform...), os.Stderr
		out, err := list.Output()
		if err != nil {
			return nil, fmt.Errorf("list the packages for %s: %w", platform, err)
		}
		for line := range strings.Lines(string(out)) {
			fields := strings.Split(strings.TrimSpace(line), "\t")
			name, dir, packageDir := fields[0], fields[1], fields[2]
			if _, ok := modules[name]; !ok {
				modules[name] = module{dir, map[string]bool{".": true}}
			}
			for folder := path.Join(".", strings.TrimPrefix(packageDir, dir)); folder != "."; folder = path.Dir(folder) {
				modules[name].folders[folder] = true
			}
		}
	}
	return modules, nil
}
