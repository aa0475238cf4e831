package launcher

import (
	"bytes"
	"cmp"
	"embed"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

//go:embed preload/node.cjs preload/sitecustomize.py
var preload embed.FS

// redirection is what the scripts in preload read. Every user of the machine can read its exported fields.
type redirection struct {
	Hosts       []string      `json:"hosts"`
	Public      publicAddress `json:"public"`
	RelayPort   int           `json:"relayPort"`
	Proxy       string        `json:"proxy"`
	Certificate string        `json:"certificate"` // PEM

	proxyWithPassword string
}

func newRedirection(relayPort int, public publicAddress, proxy url.URL, certificate []byte) redirection {
	return redirection{
		Hosts: discordHosts, Public: public, RelayPort: relayPort, Proxy: "http://" + proxy.Host, proxyWithPassword: proxy.String(),
		Certificate: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})),
	}
}

// publicBlocks returns the certificates and revocation lists of a PEM file, which may also hold a private key.
func publicBlocks(file []byte) (public []byte) {
	file = bytes.ReplaceAll(file, []byte("\uFEFF"), nil) // a byte order mark would hide the block after it
	for block, rest := pem.Decode(file); block != nil; block, rest = pem.Decode(rest) {
		if strings.HasSuffix(block.Type, "CERTIFICATE") || block.Type == "X509 CRL" {
			public = append(public, pem.EncodeToMemory(block)...)
		}
	}
	return public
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
		"HTTPS_PROXY=" + r.proxyWithPassword, "https_proxy=" + r.proxyWithPassword, "NO_PROXY=" + noProxy, "no_proxy=" + noProxy,
		`NODE_OPTIONS=--require "` + script + `" ` + os.Getenv("NODE_OPTIONS"),
		"PYTHONPATH=" + strings.TrimSuffix(dir+":"+os.Getenv("PYTHONPATH"), ":"),
	}
	settings, _ := json.Marshal(r) // has only strings and numbers
	// A file takes the place of Python's cache, in which a loose umask would let other users put code.
	files := map[string][]byte{"redirection.json": settings, "__pycache__": nil}
	for name, byDefault := range map[string]string{"SSL_CERT_FILE": systemRoots(), "REQUESTS_CA_BUNDLE": systemRoots(), "NODE_EXTRA_CA_CERTS": ""} {
		roots, _ := os.ReadFile(cmp.Or(os.Getenv(name), byDefault)) // the bot could not read them either
		files[name+".pem"] = append([]byte(r.Certificate), publicBlocks(roots)...)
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
