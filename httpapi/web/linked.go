package web

import (
	"crypto/sha256"
	"encoding/base64"
	"io/fs"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// linked is what package linker makes of Rookery's client. It is empty for any other.
type linked struct {
	page          []byte
	inlineScripts string           // the hashes of the page's scripts, for the Content-Security-Policy
	assets        map[string]*file // by name
}

var inlineScript = regexp.MustCompile(`(?s)<script(?: type="importmap")?>(.*?)</script>`)

func link(built fs.FS) (linked, error) {
	files, err := linker.Link(built, locales.Files)
	if err != nil {
		return linked{}, err
	}
	l := linked{page: files[page], assets: map[string]*file{}}
	delete(files, page)
	for stored, content := range files {
		if name, isCompressed := strings.CutSuffix(stored, linker.BrotliSuffix); !isCompressed {
			l.assets[name] = newFile(content)
		} else {
			l.assets[name] = newBrotliFile(content)
		}
	}
	for _, script := range inlineScript.FindAllSubmatch(l.page, -1) {
		sum := sha256.Sum256(script[1])
		l.inlineScripts += " 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
	}
	return l, nil
}
