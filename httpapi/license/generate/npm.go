package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const clientDir = "httpapi/web/client"

// lastPackage matches NAME@VERSION at the end of the name of a component.
var lastPackage = regexp.MustCompile(`\S+@\S+$`)

// npmNotices returns the notices of the web client's packages. It fails if a package has neither a license file nor one of
// the extras, or if an extra names a package that the client does not have.
func npmNotices(root string, extras []notice) ([]notice, error) {
	dirs, err := npmPackages(filepath.Join(root, clientDir))
	if err != nil {
		return nil, err
	}
	hasExtra := map[string]bool{}
	for _, extra := range extras {
		name := lastPackage.FindString(extra.component)
		if name != "" && dirs[name] == "" {
			return nil, fmt.Errorf("the client no longer has %s: check and update the text for %q", name, extra.component)
		}
		hasExtra[name] = true
	}
	var notices []notice
	for _, name := range slices.Sorted(maps.Keys(dirs)) {
		found, hasLicense, err := readNotices("npm package "+name, dirs[name], ".")
		if err != nil {
			return nil, fmt.Errorf("%w: run make notices, which installs the packages", err)
		}
		if !hasLicense && !hasExtra[name] {
			return nil, fmt.Errorf("the npm package %s has no license file: add its license to the folder texts", name)
		}
		notices = append(notices, found...)
	}
	return notices, nil
}

// npmPackages returns the directories of the packages that the project in dir needs at run time, by NAME@VERSION.
func npmPackages(dir string) (map[string]string, error) {
	content, err := os.ReadFile(filepath.Join(dir, "package-lock.json"))
	if err != nil {
		return nil, err
	}
	var lock struct {
		Packages map[string]struct {
			Version string
			Dev     bool
		}
	}
	if err := json.Unmarshal(content, &lock); err != nil {
		return nil, fmt.Errorf("package-lock.json: %w", err)
	}
	dirs := map[string]string{}
	for folder, p := range lock.Packages {
		if folder != "" && !p.Dev { // the empty folder is the project itself
			parts := strings.Split(folder, "node_modules/")
			dirs[parts[len(parts)-1]+"@"+p.Version] = filepath.Join(dir, folder)
		}
	}
	return dirs, nil
}
