package main

import (
	"io"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/httpapi"
)

func TestSetupLinkIsNeededIfOthersCanReachTheServer(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]httpapi.SetupAccess{
		"":                                      httpapi.SetupDirect,
		"--listen localhost:3000":               httpapi.SetupDirect,
		"--listen [::1]:3000 --trust-proxy off": httpapi.SetupDirect,
		"--listen :3000":                        httpapi.SetupLink,
		"--listen 192.168.1.5:3000":             httpapi.SetupLink,
		"--trust-proxy loopback":                httpapi.SetupLink,
		"--public-url https://chat.test":        httpapi.SetupLink,
		"--domain chat.example.com":             httpapi.SetupLink,
		"--setup-access link":                   httpapi.SetupLink,
		"--listen :3000 --setup-access local":   httpapi.SetupLocal,
		"--trust-proxy 1 --setup-access anyone": httpapi.SetupAnyone,
	} {
		c, err := parseConfig(strings.Fields(args), io.Discard)
		if err != nil {
			t.Fatalf("%s: %v", args, err)
		}
		if got := c.effectiveSetupAccess(); got != want {
			t.Errorf("%s: got %q, want %q", args, got, want)
		}
	}
}
