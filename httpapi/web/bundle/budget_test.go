package main

import (
	"bytes"
	"compress/gzip"
	"os"
	"path"
	"regexp"
	"testing"
)

// The budget of a usable chat. Sizes are in compressed bytes.
const (
	maxScriptSize = 200 << 10 // including the texts
	maxStyleSize  = 35 << 10
	maxRequests   = 10 // for scripts and styles
)

// eagerAsset matches the files that the page or a script loads at once. It does not match import("/assets/x.js").
var eagerAsset = regexp.MustCompile(`(?:src=|href=|from|import)"/(assets/[^"]+\.(?:js|css))"`)

func TestChatLoadsWithinBudget(t *testing.T) {
	t.Parallel()
	files, err := builtClient()
	if err != nil {
		t.Fatal(err)
	}
	entries, err := os.ReadDir("../client/text")
	if err != nil {
		t.Fatal(err)
	}
	for _, language := range entries {
		if !language.IsDir() {
			continue
		}
		sizes := map[string]int{}
		addEagerAssets(sizes, files, "index.html")
		texts := findFile(t, files, "assets/"+language.Name()+"-*.js")
		sizes[texts] = compressedSize(files[texts])
		addEagerAssets(sizes, files, texts)
		sums := map[string]int{}
		for name, size := range sizes {
			sums[path.Ext(name)] += size
		}
		scripts, styles := sums[".js"], sums[".css"]
		t.Logf("%s: %d bytes of scripts and %d of styles in %d requests", language.Name(), scripts, styles, len(sizes))
		if styles == 0 {
			t.Errorf("%s: found no styles in the page", language.Name())
		}
		if scripts > maxScriptSize || styles > maxStyleSize || len(sizes) > maxRequests {
			t.Errorf("%s: want at most %d and %d bytes in %d requests: %v", language.Name(), maxScriptSize, maxStyleSize, maxRequests, sizes)
		}
	}
}

// findFile returns the name of the file that matches a pattern.
func findFile(t *testing.T, files map[string][]byte, pattern string) string {
	t.Helper()
	for name := range files {
		if isMatch, _ := path.Match(pattern, name); isMatch {
			return name
		}
	}
	t.Fatalf("the client has no file %s", pattern)
	return ""
}

// addEagerAssets adds the compressed sizes of all files that a file loads at once, directly or through others.
func addEagerAssets(sizes map[string]int, files map[string][]byte, name string) {
	for _, match := range eagerAsset.FindAllSubmatch(files[name], -1) {
		if asset := string(match[1]); sizes[asset] == 0 {
			sizes[asset] = compressedSize(files[asset])
			addEagerAssets(sizes, files, asset)
		}
	}
}

func compressedSize(content []byte) int {
	var compressed bytes.Buffer
	z, _ := gzip.NewWriterLevel(&compressed, gzip.BestCompression) // like the server
	_, _ = z.Write(content)                                        // writing to a buffer never fails
	_ = z.Close()
	return compressed.Len()
}
