package launcher

import (
	"cmp"
	"embed"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

//go:embed preload/node.cjs preload/sitecustomize.py
var preload embed.FS

// redirection is what the scripts in preload read.
type redirection struct {
	Hosts       []string `json:"hosts"`
	RelayPort   int      `json:"relayPort"`
	Proxy       string   `json:"proxy"`
	Certificate string   `json:"certificate"` // PEM
}

func newRedirection(relayPort int, proxyURL string, certificate []byte) redirection {
	return redirection{discordHosts, relayPort, proxyURL, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}))}
}

// systemRoots returns the file with the system's root certificates, or "".
func systemRoots() string {
	for _, path := range []string{
		os.Getenv("SSL_CERT_FILE"), "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
		"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem",
	} {
		if _, err := os.Stat(path); err == nil {
			return path
		}
	}
	return ""
}

// environment writes files into an empty directory, and returns the variables that make a program use them. They keep
// what the operator has set.
func (r redirection) environment(dir string) ([]string, error) {
	if err := os.CopyFS(dir, preload); err != nil {
		return nil, fmt.Errorf("write the launcher's scripts: %w", err)
	}
	dir = filepath.Join(dir, "preload")
	script := strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(filepath.Join(dir, "node.cjs"))
	noProxy := withoutDiscord(cmp.Or(os.Getenv("NO_PROXY"), os.Getenv("no_proxy")))
	variables := []string{
		"HTTPS_PROXY=" + r.Proxy, "https_proxy=" + r.Proxy, "NO_PROXY=" + noProxy, "no_proxy=" + noProxy,
		`NODE_OPTIONS=--require "` + script + `" ` + os.Getenv("NODE_OPTIONS"),
		"PYTHONPATH=" + strings.TrimSuffix(dir+":"+os.Getenv("PYTHONPATH"), ":"),
	}
	settings, _ := json.Marshal(r) // has only strings and numbers
	files := map[string][]byte{"redirection.json": settings}
	for name, byDefault := range map[string]string{"SSL_CERT_FILE": systemRoots(), "REQUESTS_CA_BUNDLE": systemRoots(), "NODE_EXTRA_CA_CERTS": ""} {
		roots, _ := os.ReadFile(cmp.Or(os.Getenv(name), byDefault)) // the bot could not read them either
		files[name+".pem"] = append([]byte(r.Certificate), roots...)
		variables = append(variables, name+"="+filepath.Join(dir, name+".pem"))
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			return nil, fmt.Errorf("write the launcher's files: %w", err)
		}
	}
	return variables, nil
}

// withoutDiscord removes the entries of NO_PROXY with which a bot would send its token to Discord.
func withoutDiscord(noProxy string) string {
	entries := strings.FieldsFunc(noProxy, func(r rune) bool { return r == ',' || r == ' ' })
	return strings.Join(slices.DeleteFunc(entries, func(entry string) bool {
		suffix := strings.TrimSuffix(strings.TrimLeft(strings.ToLower(entry), "*."), ":443")
		return slices.ContainsFunc(discordHosts, func(host string) bool { return strings.HasSuffix(host, suffix) })
	}), ",")
}
