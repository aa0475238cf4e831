package main

import (
	"fmt"
	"io"
	"strings"
	"testing"
)

func TestEmailAndEncryptionSettings(t *testing.T) {
	const host = "--public-url https://chat.test --smtp-host mail.test "
	const valid = host + "--smtp-from chat@chat.test "
	for args, want := range map[string]string{
		valid:                     "mail.test:587 starttls chat@chat.test",
		valid + "--smtp-port 465": "mail.test:465 tls",
		valid + "--smtp-tls TLS":  "mail.test:465 tls",
		valid + "--smtp-tls none --smtp-host ::1":           "[::1]:25 none",
		host + "--smtp-user me@chat.test --smtp-password p": "starttls me@chat.test",
		host:                               "--smtp-from must",
		valid + "--smtp-host mail.test:25": "--smtp-host must",
		valid + "--smtp-tls maybe":         "--smtp-tls is",
		valid + "--smtp-port 70000":        "--smtp-port must",
		valid + "--smtp-user me":           "set together",
		valid + "--smtp-user me --smtp-password p --smtp-tls none": "unencrypted",
		"--smtp-host mail.test --smtp-from chat@chat.test":         "needs --public-url",
		"--smtp-from chat@chat.test":                               "need --smtp-host",
		"--encryption-key short":                                   "at least 32",
	} {
		c, err := parseConfig(strings.Fields(args), io.Discard)
		got := fmt.Sprint(err)
		if err == nil {
			e := c.emailConfig()
			got = e.Address() + " " + e.TLS + " " + e.From
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", args, got, want)
		}
	}
}
