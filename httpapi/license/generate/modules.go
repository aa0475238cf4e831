package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// platforms differ in the modules that they link. On macOS only a build with cgo has the media server.
var platforms = [][]string{
	{"GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0"},
	{"GOOS=linux", "GOARCH=arm64", "CGO_ENABLED=0"},
	{"GOOS=darwin", "GOARCH=arm64", "CGO_ENABLED=1"},
}

// programs are the folders of the server and of its media server, which is a module of its own.
var programs = []string{"cmd/rookery", "cmd/rookery-media"}

// moduleFormat makes go list print a package's module, or the published fork that replaces it. It leaves out Rookery's own modules.
const moduleFormat = `{{with .Module}}{{if not (or .Main (eq .Path "github.com/rookery-chat/rookery"))}}` +
	"{{with or (and .Replace .Replace.Version .Replace) .}}{{.Path}}@{{.Version}}{{end}}\t{{.Dir}}\t{{$.Dir}}{{end}}{{end}}"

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

// linkedModules returns the modules that the programs link on any of the platforms, by PATH@VERSION.
func linkedModules(root string) (map[string]module, error) {
	modules := map[string]module{}
	for _, program := range programs {
		for _, platform := range platforms {
			list := exec.CommandContext(context.Background(), "go", "list", "-tags=", "-buildvcs=false", "-deps", "-f", moduleFormat)
			list.Dir, list.Env, list.Stderr = filepath.Join(root, program), append(os.Environ(), platform...), os.Stderr
			out, err := list.Output()
			if err != nil {
				return nil, fmt.Errorf("list the packages of %s for %s: %w", program, platform, err)
			}
			addPackages(modules, string(out))
		}
	}
	return modules, nil
}

// addPackages adds the packages of a list in moduleFormat to their modules.
func addPackages(modules map[string]module, list string) {
	for line := range strings.Lines(list) {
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
