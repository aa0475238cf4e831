package push

import "testing"

// TestSubject checks that valid contacts are used and others are replaced.
func TestSubject(t *testing.T) {
	t.Parallel()
	for _, good := range []string{
		"https://chat.example.com", "https://chat.example.com:8443/contact", "mailto:ada@example.org", "ada@example.org", "https://xn--mnchen-3ya.de",
	} {
		if got := FirstValidSubject("", good, "https://other.example.org"); got != good {
			t.Errorf("%q is replaced by %q", good, got)
		}
	}
	for _, bad := range []string{
		"", "mailto:admin@localhost", "mailto:ada@server.local", "mailto:ada@chat.invalid", "https://localhost", "https://localhost:3000", "https://chat.lan/",
		"https://10.0.0.1", "https://[2001:db8::1]", "http://chat.example.com", "mailto: ada@example.org", "Ada <ada@example.org>", "mailto:", "mailto:ada",
		"https://", "https://user:password@example.com", "chat.example.com", "mailto:ada@[192.0.2.1]",
	} {
		if got := FirstValidSubject(bad, "ada@example.org"); got != "ada@example.org" {
			t.Errorf("an invalid contact was not skipped: %q", got)
		}
		if got := FirstValidSubject(bad); got != DefaultSubject {
			t.Errorf("the invalid contact %q is replaced by %q, want the default", bad, got)
		}
	}
	if !isValidSubject(DefaultSubject) {
		t.Error("the default contact is invalid")
	}
}
