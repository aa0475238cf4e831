package charsets

import "testing"

func TestDecode(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{
		{"Gr\xfc\xdfe \x80", "text/plain; charset=ISO-8859-1", "Grüße €"},
		{"Gr\xfc\xdfe", "", "Grüße"},
		{"Grüße", "text/plain; charset=ISO-8859-1", "Grüße"},
		{"Grüße\xc3", "text/plain; charset=unknown", "Grüße\ufffd"},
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
