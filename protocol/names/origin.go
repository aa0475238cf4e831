package names

import (
	"fmt"
	"net"
	"net/url"
	"strings"
)

// Origin returns the origin of a public URL as browsers write it: in lower case and Punycode, without the default port.
func Origin(text string) (string, error) {
	u, err := url.Parse(text)
	isWebURL := err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Hostname() != ""
	if !isWebURL || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return "", fmt.Errorf("%q must look like https://chat.example.com", text)
	}
	if strings.Trim(u.Path, "/") != "" {
		return "", fmt.Errorf("%q has a path, but clients need this server at the root of a host", text)
	}
	host := strings.ToLower(ASCIIHost(u.Hostname()))
	defaultPort := map[string]string{"http": "80", "https": "443"}[u.Scheme]
	if port := u.Port(); port != "" && port != defaultPort {
		host = net.JoinHostPort(host, port)
	} else if strings.Contains(host, ":") { // IPv6
		host = "[" + host + "]"
	}
	return u.Scheme + "://" + host, nil
}
