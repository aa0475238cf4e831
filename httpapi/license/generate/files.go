package main

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	// legalFile matches LICENSE, NOTICE.txt, LICENSE-MIT and the like, but not source files such as notice.go.
	legalFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|copyright|notice|patents|third[-_]party)[\w-]*(\.txt|\.md)?$`)
	// licenseFile matches those legal files that grant a license.
	licenseFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying)`)
)

// readNotices reads the legal files in a folder of a component whose files are in dir, and reports whether one is a license.
func readNotices(component, dir, folder string) (notices []notice, hasLicense bool, err error) {
	entries, err := os.ReadDir(filepath.Join(dir, folder))
	if err != nil {
		return nil, false, err
	}
	for _, entry := range entries {
		if entry.IsDir() || !legalFile.MatchString(entry.Name()) {
			continue
		}
		name := path.Join(folder, entry.Name())
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return nil, false, err
		}
		notices = append(notices, notice{component + ", " + name, string(text)})
		hasLicense = hasLicense || licenseFile.MatchString(entry.Name())
	}
	return notices, hasLicense, nil
}

// ownNotices returns the licenses that the repository has beside what they cover.
func ownNotices(root string) ([]notice, error) {
	var notices []notice
	for _, own := range []struct{ component, file string }{
		{"Rookery", "LICENSE"},
		{"The font Inter (https://rsms.me/inter)", clientDir + "/fonts/Inter-LICENSE.txt"},
	} {
		text, err := os.ReadFile(filepath.Join(root, own.file))
		if err != nil {
			return nil, err
		}
		notices = append(notices, notice{own.component, string(text)})
	}
	return notices, nil
}

// extraNotices reads the folder texts.
func extraNotices(root string) ([]notice, error) {
	dir := filepath.Join(root, "httpapi/license/generate/texts")
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var notices []notice
	for _, entry := range entries {
		content, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, err
		}
		component, text, _ := strings.Cut(string(content), "\n")
		notices = append(notices, notice{component, text})
	}
	return notices, nil
}
