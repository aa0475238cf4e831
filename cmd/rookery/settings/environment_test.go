package settings

import (
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

func TestVariablesFromWindows(t *testing.T) {
	t.Setenv("ROOKERY_WRITE_QUEUE", "7\r")
	t.Setenv("ROOKERY_LISTEN", ":1\r")
	t.Setenv("DATABASE_URL_FILE", write(t, "url", "postgres://db")+"\r")
	t.Setenv("JWT_SECRET", "key\r")
	existing := write(t, "data\r", "")
	t.Setenv("ROOKERY_JOIN", existing)
	TrimEnvironment()
	v, _, err := parse(t)
	if err != nil || v.queue != 7 || v.listen != ":1" || v.database != "postgres://db" || v.secret != "key\r" || v.join != existing {
		t.Errorf("got %#v, %v; want a carriage return only in the key and the existing path", v, err)
	}
}

func TestFilesFromWindows(t *testing.T) {
	for _, charset := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM,
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		encode := func(text string) string {
			encoded, _ := charset.NewEncoder().String(text)
			return encoded
		}
		t.Setenv(configVariable, write(t, "rookery.toml", encode("write-queue = 7\r\n")))
		t.Setenv("DATABASE_URL_FILE", write(t, "url", encode("postgres://jörg@db\r\n")))
		t.Setenv("JWT_SECRET_FILE", write(t, "key", encode("key")))
		if v, _, err := parse(t); err != nil || v.queue != 7 || v.database != "postgres://jörg@db" || v.secret != encode("key") {
			t.Errorf("%v: got %#v, %v; want everything decoded but the key", charset, v, err)
		}
	}
}
