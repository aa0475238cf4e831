package web

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io/fs"
	"net/http"
	"slices"
)

const manifest = "manifest.webmanifest"

var icons = []string{"icon.svg", "icon-192.png", "icon-512.png", "apple-touch-icon.png"}

// Icon is the icon of a server. The zero value stands for Rookery's.
type Icon struct {
	png     []byte
	version string
}

// NewIcon takes a PNG of 512 by 512 pixels, which browsers scale to the other sizes, or nil.
func NewIcon(png []byte) Icon {
	sum := sha256.Sum256(png)
	return Icon{png, hex.EncodeToString(sum[:8])}
}

// ShowsIdentity reports whether a path is for ServeIdentity.
func (s *Site) ShowsIdentity(urlPath string) bool {
	name := fileName(urlPath)
	return s.isBuiltIn && (name == manifest || slices.Contains(icons, name))
}

// ServeIdentity is ServeFile for the files that give the installed app the name and the icon of its server.
func (s *Site) ServeIdentity(w http.ResponseWriter, r *http.Request, serverName string, icon Icon) {
	w.Header().Set("Cache-Control", "no-cache")
	switch {
	case fileName(r.URL.Path) == manifest:
		send(w, r, manifest, newFile(s.manifestOf(cmp.Or(serverName, "Rookery"), icon)))
	case icon.png == nil:
		s.ServeFile(w, r)
	default:
		w.Header().Set("Content-Type", "image/png")
		w.Header().Set("ETag", `"`+icon.version+`"`)
		http.ServeContent(w, r, "", noTime, bytes.NewReader(icon.png))
	}
}

func (s *Site) manifestOf(serverName string, icon Icon) []byte {
	fields := map[string]any{}
	builtIn, _ := fs.ReadFile(s.files, manifest) // embedded, so none of this fails
	_ = json.Unmarshal(builtIn, &fields)
	fields["name"], fields["short_name"] = serverName, serverName
	if icon.png != nil { // browsers update an installed icon only if its URL changes
		fields["icons"] = []map[string]string{{"src": "/icon-512.png?v=" + icon.version, "sizes": "512x512", "type": "image/png"}}
	}
	text, _ := json.Marshal(fields)
	return text
}
