package main

import (
	"io"
	"net"
	"strings"
	"testing"
)

func TestPublicURL(t *testing.T) {
	for given, want := range map[string]string{
		"https://chat.example.com":       "https://chat.example.com",
		"https://Chat.Example.com/":      "https://chat.example.com",
		"https://chat.example.com:443":   "https://chat.example.com",
		"https://chat.example.com:8443/": "https://chat.example.com:8443",
		"http://localhost:5173":          "http://localhost:5173",
		"http://192.0.2.1:80":            "http://192.0.2.1",
		"http://[2001:DB8::1]:80":        "http://[2001:db8::1]",
		"http://[2001:db8::1]:3000":      "http://[2001:db8::1]:3000",
	} {
		if c, err := parseConfig([]string{"--public-url", given}, io.Discard); err != nil || c.publicURL != want {
			t.Errorf("%s becomes %q, %v", given, c.publicURL, err)
		}
	}
	for _, bad := range []string{
		"chat.example.com", "//chat.example.com", "wss://chat.example.com", "https://", "https://:443", "https://chat.example.com/chat", "https://ada:x@chat.example.com",
		"https://chat.example.com?x=y", "https://chat.example.com/#/", "https://chat.example.com:x", "https://chat example.com",
	} {
		if _, err := parseConfig([]string{"--public-url", bad}, io.Discard); err == nil || !strings.Contains(err.Error(), "--public-url") {
			t.Errorf("%s: %v", bad, err)
		}
	}
}

// TestPublicURLSetsDefaults: the public URL decides about origins and cookies, unless a flag or
// variable does.
func TestPublicURLSetsDefaults(t *testing.T) {
	const public = "https://chat.example.com"
	for _, c := range []struct {
		name    string
		env     map[string]string
		args    []string
		origins string
		secure  bool
	}{
		{name: "nothing given"},
		{name: "https", args: []string{"--public-url", public}, origins: public, secure: true},
		{name: "http", args: []string{"--public-url", "http://localhost:8080"}, origins: "http://localhost:8080"},
		{name: "variable", env: map[string]string{"ROOKERY_PUBLIC_URL": public}, origins: public, secure: true},
		{name: "flags", args: []string{"--public-url", public, "--secure-cookies=false", "--cors-origin", "null"}, origins: "null"},
		{name: "variables", args: []string{"--public-url", public}, env: map[string]string{"CORS_ORIGIN": "null", "ROOKERY_SECURE_COOKIES": "false"}, origins: "null"},
	} {
		t.Run(c.name, func(t *testing.T) {
			for name, value := range c.env {
				t.Setenv(name, value)
			}
			got, err := parseConfig(c.args, io.Discard)
			if err != nil || got.corsOrigin != c.origins || got.secureCookies != c.secure {
				t.Errorf("origins %q, secure cookies %v, %v", got.corsOrigin, got.secureCookies, err)
			}
		})
	}
}

// TestClientURL: a server that listens on all addresses is reached at localhost.
func TestClientURL(t *testing.T) {
	for listen, want := range map[string]string{
		":3000": "http://localhost:3000", "0.0.0.0:3000": "http://localhost:3000", "[::]:3000": "http://localhost:3000",
		"127.0.0.1:3000": "http://127.0.0.1:3000", "[::1]:3000": "http://[::1]:3000",
	} {
		addr, err := net.ResolveTCPAddr("tcp", listen)
		if err != nil {
			t.Fatal(err)
		}
		if got := clientURL(addr); got != want {
			t.Errorf("%s: %s, want %s", listen, got, want)
		}
	}
}
