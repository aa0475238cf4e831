package charsets

import (
	"strings"
	"testing"
)

func TestDecode(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("a", 2000)
	for _, c := range [][3]string{
		{"Gr\xfc\xdfe \x80", "text/plain; charset=ISO-8859-1", "Grüße €"},
		{"Gr\xfc\xdfe", "", "Grüße"},
		{"Grüße", "text/plain; charset=ISO-8859-1", "Grüße"},
		{"Grüße\xc3", "text/plain; charset=unknown", "Grüße\ufffd"},
		{"{\"text\":\"Grüße \xd0\"}", "application/json", "{\"text\":\"Grüße \ufffd\"}"},
		{"<meta charset=iso-2022-jp>\x1b$B$\"\x1b(B", "text/html", "<meta charset=iso-2022-jp>あ"},
		{long + "ü", "", long + "ü"},
		{long + "\xfc", "", long + "ü"},
		{`{"text":"<meta charset=koi8-r> ü"}`, "application/json", `{"text":"<meta charset=koi8-r> ü"}`},
		{"h\x00i\x00", "text/plain; charset=utf-16", "hi"},
		{"\xfc", "text/plain; charset=utf8", "\ufffd"},
		{"\xc4\xe0", `text/plain; charset="cp1251"`, "Да"},
		{"\ufeffü", "text/plain; charset=cp1251", "ü"},
		{"\xff\xfe\xfc\x00", "", "ü"},
	} {
		if got := string(Decode([]byte(c[0]), c[1])); got != c[2] {
			t.Errorf("%q as %q is %q, want %q", c[0], c[1], got, c[2])
		}
	}
}
