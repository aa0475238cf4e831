package help

import (
	"bytes"
	"cmp"
	"path"
	"regexp"
	"testing"
)

func TestLinksLeadSomewhere(t *testing.T) {
	t.Parallel()
	link, checked := regexp.MustCompile(`(?:href|src)="(/help[^"#]*)?(?:#([^"]+))?"`), 0
	for name, page := range files() {
		if path.Ext(name) != "" {
			continue
		}
		for _, m := range link.FindAllStringSubmatch(string(page), -1) {
			target := cmp.Or(m[1], name)
			if checked++; !Has(target) || m[2] != "" && !bytes.Contains(files()[target], []byte(`id="`+m[2]+`"`)) {
				t.Errorf("%s: %s leads nowhere", name, m[0])
			}
		}
	}
	if checked < 100 {
		t.Errorf("found only %d links", checked)
	}
}
