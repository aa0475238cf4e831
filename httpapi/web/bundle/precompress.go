package main

import (
	"bytes"
	"io"
	"io/fs"
	"path"

	"github.com/andybalholm/brotli"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

// precompress returns the files as dist/ stores them: the scripts and styles in its directories only in the Brotli format.
// Compressing is slow, so it reuses each file of previous that has the same content.
func precompress(files map[string][]byte, previous fs.FS) map[string][]byte {
	stored := map[string][]byte{}
	for name, content := range files {
		if extension := path.Ext(name); path.Dir(name) == "." || extension != ".js" && extension != ".css" {
			stored[name] = content
			continue
		}
		compressed, err := fs.ReadFile(previous, name+linker.BrotliSuffix)
		if err != nil || !decompressesTo(compressed, content) {
			compressed = compress(content)
		}
		stored[name+linker.BrotliSuffix] = compressed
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
