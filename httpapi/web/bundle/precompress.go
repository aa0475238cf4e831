package main

import (
	"bytes"
	"io"
	"io/fs"
	"path"

	"github.com/andybalholm/brotli"
)

// brotliSuffix tells package web that a file is compressed.
const brotliSuffix = ".br"

// precompress returns the files as dist/ stores them: the scripts and styles of assets/ only in the Brotli format.
// Compressing is slow, so it reuses each file of previous that has the same content.
func precompress(files map[string][]byte, previous fs.FS) map[string][]byte {
	stored := map[string][]byte{}
	for name, content := range files {
		if extension := path.Ext(name); path.Dir(name) != assets || extension != ".js" && extension != ".css" {
			stored[name] = content
			continue
		}
		compressed, err := fs.ReadFile(previous, name+brotliSuffix)
		if err != nil || !decompressesTo(compressed, content) {
			compressed = compress(content)
		}
		stored[name+brotliSuffix] = compressed
	}
	return stored
}

func decompressesTo(compressed, want []byte) bool {
	got, err := io.ReadAll(brotli.NewReader(bytes.NewReader(compressed)))
	return err == nil && bytes.Equal(got, want)
}

func compress(content []byte) []byte {
	var compressed bytes.Buffer
	z := brotli.NewWriterLevel(&compressed, brotli.BestCompression)
	_, _ = z.Write(content) // writing to a buffer never fails
	_ = z.Close()
	return compressed.Bytes()
}
