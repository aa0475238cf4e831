package main

import (
	"context"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// parseConfig returns the settings of the server for a command line; nil if that asks only for help.
func parseConfig(args []string, out io.Writer) (*config, error) {
	var parsed *config
	serve := withOwnConfig(cli.Command{Name: "serve", Writer: out}, func(_ context.Context, c *config, _ *cli.Command) error {
		parsed = c
		return nil
	})
	return parsed, serve.Run(context.Background(), append([]string{"serve"}, args...))
}

// serveFlags returns the flags of the server.
func serveFlags() []cli.Flag {
	return withOwnConfig(cli.Command{}, nil).Flags
}

// TestVariables: a flag wins over its variable, and variables with invalid values are errors.
func TestVariables(t *testing.T) {
	t.Setenv("ROOKERY_SECURE_COOKIES", "1")
	t.Setenv("ROOKERY_MEDIA_TCP_PORT", "7881")
	if c, err := parseConfig([]string{"--media-tcp-port", "7882"}, io.Discard); err != nil || !c.secureCookies || c.mediaTCP != 7882 {
		t.Errorf("%+v, %v", c, err)
	}
	t.Setenv("ROOKERY_SECURE_COOKIES", "maybe")
	if _, err := parseConfig(nil, io.Discard); err == nil || !strings.Contains(err.Error(), "$ROOKERY_SECURE_COOKIES") {
		t.Error(err)
	}
	t.Setenv("ROOKERY_SECURE_COOKIES", "")
	t.Setenv("VAPID_PUBLIC_KEY", "half a pair")
	if _, err := parseConfig(nil, io.Discard); err == nil || !strings.Contains(err.Error(), "$VAPID_PRIVATE_KEY") {
		t.Error(err)
	}
}

// TestOriginsOfClients: the desktop client is a page from a file. Browsers write its origin as
// file:// or null.
func TestOriginsOfClients(t *testing.T) {
	t.Parallel()
	if _, err := parseConfig([]string{"--cors-origin", "file://, null,https://chat.example.com:8443"}, io.Discard); err != nil {
		t.Error(err)
	}
}

// TestHelmLists: the chart passes every secret, and every setting that names a file, as a file.
func TestHelmLists(t *testing.T) {
	t.Parallel()
	c, err := parseConfig(nil, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	var files []string
	for _, f := range serveFlags() {
		if documented := f.(cli.DocGenerationFlag); strings.Contains(documented.GetUsage(), "`file`") {
			files = append(files, documented.GetEnvVars()[0])
		}
	}
	for name, variables := range map[string][]string{"secret-settings.txt": c.settings.SecretVariables(), "file-settings.txt": files} {
		want := strings.Join(slices.Sorted(slices.Values(variables)), "\n") + "\n"
		if got, _ := os.ReadFile("../../deploy/helm/" + name); string(got) != want {
			t.Errorf("deploy/helm/%s must be:\n%s", name, want)
		}
	}
}

func TestInternationalDomain(t *testing.T) {
	t.Parallel()
	const want = "https://xn--strae-oqa.test:8443"
	c, err := parseConfig([]string{"--public-url", "https://Straße.test:8443/", "--cors-origin", "null, https://straße.test:8443"}, io.Discard)
	if err != nil || c.publicURL != want || httpapi.ParseOrigins(c.corsOrigin)[1] != want {
		t.Errorf("%+v, %v", c, err)
	}
}

// The Helm chart puts any address of a pod in brackets.
func TestClusterListenOfChart(t *testing.T) {
	t.Parallel()
	for given, want := range map[string]string{"[10.0.0.1]:7946": "10.0.0.1", "[fd00::1]:7946": "fd00::1"} {
		c, err := parseConfig([]string{"--cluster-listen", given}, io.Discard)
		if err != nil {
			t.Errorf("%s: %v", given, err)
		} else if host, port, _ := net.SplitHostPort(c.clusterListen); host != want || port != "7946" {
			t.Errorf("%s has become %s", given, c.clusterListen)
		}
	}
}

func TestClusterAdvertise(t *testing.T) {
	t.Setenv("ROOKERY_CLUSTER_ADVERTISE", "203.0.113.5:17946")
	cfg, err := parseConfig([]string{"--cluster-listen", "0.0.0.0:7946"}, io.Discard)
	if err != nil || cfg.clusterAdvertise != "203.0.113.5:17946" {
		t.Errorf("from the environment: %+v, %v", cfg, err)
	}
	if _, err := parseConfig(nil, io.Discard); err == nil || !strings.Contains(err.Error(), "--cluster-listen") {
		t.Errorf("without a cluster: %v", err)
	}
}

func TestRefusedTypesAreChecked(t *testing.T) {
	if _, err := parseConfig([]string{"--refuse-files", "video/*, application/x-msdownload"}, io.Discard); err != nil {
		t.Error(err)
	}
	if _, err := parseConfig([]string{"--refuse-files", "video/*, .exe"}, io.Discard); err == nil || !strings.Contains(err.Error(), `--refuse-files: ".exe" is no media type`) {
		t.Errorf("a type with a typing error: %v", err)
	}
}

func TestNodeName(t *testing.T) {
	t.Parallel()
	if c, err := parseConfig([]string{"--node-name", strings.Repeat("n", maxNodeName)}, io.Discard); err != nil || len(c.displayName()) != maxNodeName {
		t.Errorf("the longest name: %v", err)
	}
	if _, err := parseConfig([]string{"--node-name", strings.Repeat("n", maxNodeName+1)}, io.Discard); err == nil {
		t.Error("a longer name is accepted")
	}
}

func TestServersOfTestsInheritNoSetting(t *testing.T) {
	t.Parallel()
	for _, f := range serveFlags() {
		for _, variable := range f.(cli.DocGenerationFlag).GetEnvVars() {
			if !pgtest.IsHiddenFromTests(variable) {
				t.Errorf("add %s to settingVariable in package pgtest", variable)
			}
		}
	}
}
