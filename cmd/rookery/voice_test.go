package main

import (
	"io"
	"net"
	"strings"
	"testing"
)

func TestVoiceSettings(t *testing.T) {
	for setting, isValid := range map[string]bool{
		"--media-address=home.example.com": true, "--media-address=büro.example.": true, "--media-address=2001:db8::1": true,
		"--media-address=203.0.113.256": false, "--media-address=https://home.example.com": false, "--media-address=home:7882": false,
		"--media-lan-address=192.168.1.2": true, "--media-lan-address=127.0.0.1": false, "--media-lan-address=nas": false,
		"--max-video-bitrate=500": true, "--max-video-bitrate=3": false, "--max-video-bitrate=2500000": false,
	} {
		flag, _, _ := strings.Cut(setting, "=")
		_, err := parseConfig([]string{setting}, io.Discard)
		if (err == nil) != isValid || err != nil && !strings.Contains(err.Error(), flag) {
			t.Errorf("%s: got the error %v", setting, err)
		}
	}
}

func TestDefaultMediaAddress(t *testing.T) {
	t.Parallel()
	for machine, want := range map[string]string{
		"127.0.0.1 ::1 fe80::1":             "127.0.0.1",
		"127.0.0.1 2001:db8::1 10.0.0.1":    "10.0.0.1",
		"127.0.0.1 ::1 fe80::1 2001:db8::1": "2001:db8::1",
	} {
		var addrs []net.Addr
		for address := range strings.FieldsSeq(machine) {
			addrs = append(addrs, &net.IPNet{IP: net.ParseIP(address)})
		}
		if got := firstAddress(addrs).String(); got != want {
			t.Errorf("%s: got %s, want %s", machine, got, want)
		}
	}
}
