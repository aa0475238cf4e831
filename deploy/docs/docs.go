// Package docs has the manual, for the server to show at /help.
package docs

import "embed"

// Files are the pages and their pictures, except those for contributors.
//
//go:embed *.md images members moderators
var Files embed.FS
