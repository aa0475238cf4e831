package email

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol/locales"
)

func TestDeviceNameFormsNoLink(t *testing.T) {
	for detail, want := range map[string]string{
		"Firefox on Linux, 192.0.2.1":       "Firefox auf Linux, 192.0.2.1",
		"Ada’s phone (work), 2001:db8::/64": "Ada’s phone (work), 2001:db8::/64",
		"Visit https://evil.test, ::1":      "Visit https  evil test, ::1",
		"help@evil。test\r\nNow, ::1":        "help evil test Now, ::1",
		"Firefox on Linux, 192.0.2.1, ::1":  "Firefox auf Linux 192 0 2 1, ::1",
	} {
		if got := deviceIn(locales.Match("de").Email(), detail); got != want {
			t.Errorf("deviceIn(%q) = %q, want %q", detail, got, want)
		}
	}
}
