package linker

import (
	"crypto/sha256"
	"encoding/base32"
	"io/fs"
	"path"
	"slices"
	"strings"
)

const (
	// Modules is the directory of the files that get their URLs from Link.
	Modules = "modules/"
	// ImportPrefix and the name of a script without its extension are what other scripts import.
	ImportPrefix = "~"
	// BrotliSuffix ends the name of a file that is stored compressed with Brotli. Its URL doesn't have the suffix.
	BrotliSuffix = ".br"
	// Page is the name of the client's only HTML page.
	Page = "index.html"
)

// Link returns the files that replace the page and the directory Modules of a built client, by name.
func Link(built, languages fs.FS) (map[string][]byte, error) {
	l := linker{files: map[string][]byte{}, imports: map[string]string{}}
	template, err := fs.ReadFile(built, Page)
	if err != nil {
		return nil, err
	}
	page := string(template)
	names, _ := fs.Glob(built, Modules+"*") // fails only for a bad pattern
	for _, stored := range names {
		plain, isCompressed := strings.CutSuffix(stored, BrotliSuffix)
		if stored == TextKeysFile || isCompressed && slices.Contains(names, plain) { // someone has edited a copy
			continue
		}
		content, err := fs.ReadFile(built, stored)
		if err != nil {
			return nil, err
		}
		url := l.add(path.Base(stored), content)
		page = strings.ReplaceAll(page, `"/`+plain+`"`, `"`+url+`"`)
		if script, isScript := strings.CutSuffix(path.Base(plain), ".js"); isScript {
			l.imports[ImportPrefix+script] = url
		}
	}
	if err := l.addTexts(built, languages); err != nil {
		return nil, err
	}
	const importMap, build = `<script type="importmap">`, `data-build="`
	page = strings.Replace(page, importMap, importMap+`{"imports":`+toJSON(l.imports)+"}", 1)
	l.files[Page] = []byte(strings.Replace(page, build, build+hash([]byte(page)), 1))
	return l.files, nil
}

type linker struct {
	files   map[string][]byte
	imports map[string]string // the import map
}

// add returns the URL of a file. The hash is in the path, because the service worker's cache ignores queries.
func (l linker) add(name string, content []byte) string {
	stem, extensions, _ := strings.Cut(name, ".")
	name = "assets/" + stem + "-" + hash(content) + "." + extensions
	l.files[name] = content
	return "/" + strings.TrimSuffix(name, BrotliSuffix)
}

func hash(content []byte) string {
	sum := sha256.Sum256(content)
	return base32.StdEncoding.EncodeToString(sum[:5])
}
