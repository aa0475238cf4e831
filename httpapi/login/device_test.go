package login

import "testing"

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
		"Dalvik (Linux; Android 9)":                                                     "Browser on Android",
		"Mozilla/5.0 (Windows NT 10.0) Chrome/120":                                      "Chrome on Windows",
		"Mozilla/5.0 (Windows NT 10.0; Win64) AppleWebKit Chrome/120 Safari Edg/120":    "Edge on Windows",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X) Firefox/120":                           "Firefox on macOS",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15) AppleWebKit Version/17 Safari/6": "Safari on macOS",
		"Mozilla/5.0 (X11; CrOS x86_64) Chrome/120":                                     "Chrome on Chrome OS",
		"Opera/9.80 (X11; Linux x86_64) Presto/2.12":                                    "Opera on Linux",
		"curl/8": "Browser",
	} {
		if got := deviceName(agent); got != want {
			t.Errorf("deviceName(%q) = %q, want %q", agent, got, want)
		}
	}
}
