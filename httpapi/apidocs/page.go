package apidocs

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"html/template"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed page.css
	pageCSS string
	//go:embed page.js
	pageJS string
)

// Page returns the documentation page and its Content-Security-Policy. The policy allows only the
// style and script of the page, and requests to the same server.
func Page() (html []byte, policy string, err error) {
	var page bytes.Buffer
	err = template.Must(template.New("page").Parse(pageHTML)).Execute(&page, map[string]any{
		"CSS": template.CSS(pageCSS), "JS": template.JS(pageJS), // #nosec G203 -- embedded, not input
	})
	policy = "default-src 'none'; script-src '" + hashSource(pageJS) + "'; style-src '" + hashSource(pageCSS) +
		"'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'"
	return page.Bytes(), policy, err
}

// hashSource returns the hash with which a Content-Security-Policy allows the inline script or style s.
func hashSource(s string) string {
	sum := sha256.Sum256([]byte(s))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}
