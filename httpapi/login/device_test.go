package login

import (
	"strings"
	"testing"
)

// TestDeviceNames checks the names that the list of sessions shows for user agents.
func TestDeviceNames(t *testing.T) {
	for agent, want := range map[string]string{
		"": "Unknown Device",
		"Mozilla/5.0 (X11; Linux) Electron/30 Chrome/120": "Semaphore Chat Desktop (Linux)",
		"Mozilla/5.0 (Windows NT 10.0) Electron/30":       "Semaphore Chat Desktop (Windows)",
		"electron": "Semaphore Chat Desktop",
		"Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) Safari":                 "Safari on iPhone",
		"Mozilla/5.0 (Linux; Android 14) Chrome/120 Mobile":                             "Chrome on Android",
		"Mozilla/5.0 (Android 14; Mobile) Firefox/120":                                  "Firefox on Android",
		"Dalvik (Linux; Android 9)":                                                     "App on Android",
		"Mozilla/5.0 (Windows NT 10.0) Chrome/120":                                      "Chrome on Windows",
		"Mozilla/5.0 (Windows NT 10.0; Win64) AppleWebKit Chrome/120 Safari Edg/120":    "Edge on Windows",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X) Firefox/120":                           "Firefox on macOS",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15) AppleWebKit Version/17 Safari/6": "Safari on macOS",
		"Mozilla/5.0 (X11; CrOS x86_64) Chrome/120":                                     "Chrome on Chrome OS",
		"Opera/9.80 (X11; Linux x86_64) Presto/2.12":                                    "Opera on Linux",

		"Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) CriOS/120 Safari/604": "Chrome on iPhone",
		"Mozilla/5.0 (iPad; CPU OS 17_0 like Mac OS X) FxiOS/120 Safari/605":          "Firefox on iPad",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X) EdgiOS/120 Safari/605":               "Edge on iPad",
		"Mozilla/5.0 (Linux; Android 14) Chrome/120 EdgA/120":                         "Edge on Android",
		"Mozilla/5.0 (Linux; Android 4)":                                              "Browser on Android",
		"Mozilla/5.0":                                                                 "Browser",

		"Perch/1.0 (iPhone; iOS 19)":                  "Perch on iPhone",
		"Perch (iOS 19)":                              "Perch on iOS",
		"Perch/1.0 (Linux; Android 15) okhttp/4.12.0": "Perch on Android",
		"Perch/1.0 (Microsoft Windows 11)":            "Perch on Windows",
		"Perch/1.0 axios/1.7":                         "Perch",
		"Perch%20Beta/1 CFNetwork/1568 Darwin/24.0.0": "Perch Beta on iOS/macOS",
		"okhttp/4.12.0":                               "App on Android",
		"node":                                        "Node",
		"curl/8":                                      "curl",
		"(Linux)":                                     "App on Linux",
		"Per%00ch%0A%E2%80%AEx%FF/1":                  "Perch x",
		strings.Repeat("ü", 200) + "/1 (Linux)":       strings.Repeat("ü", 40) + " on Linux",
	} {
		if got := (Device{}).nameFor(agent); got != want {
			t.Errorf("the name for %q is %q, want %q", agent, got, want)
		}
	}
	const electron = "Mozilla/5.0 (X11; Linux) AppleWebKit/537.36 (KHTML, like Gecko) Perch/1.0 Chrome/120 Electron/30 Safari/537.36"
	if got := (Device{HasNoCookies: true}).nameFor(electron); got != "Perch on Linux" {
		t.Errorf("the name of an app that uses Electron is %q", got)
	}
}
