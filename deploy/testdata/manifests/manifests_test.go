// Package manifests checks the Helm chart, the compose file and the Dockerfile with the libraries of the programs that read them.
// It is a module of its own, so that the server does not depend on them.
package manifests

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/moby/buildkit/frontend/dockerfile/instructions"
	"github.com/moby/buildkit/frontend/dockerfile/parser"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/lint"
	"helm.sh/helm/v3/pkg/lint/support"
	apps "k8s.io/api/apps/v1"
	networking "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/kubernetes/scheme"
)

const chartFolder = "../../helm"

type values = map[string]any

var (
	oneNode = values{"image": "registry.example.com/rookery:1"}
	cluster = values{
		"image": "registry.example.com/rookery:1", "replicas": 3, "settings": values{"TRUST_PROXY": "10.0.0.0/8"},
		"secret": values{"name": "rookery", "keys": []any{"DATABASE_URL", "ROOKERY_BLOB_URL"}},
	}
	sharedFiles = values{
		"image": "registry.example.com/rookery:1", "replicas": 2, "filesClaim": "uploads", "voicePort": 0,
		"secret": values{"name": "rookery", "keys": []any{"DATABASE_URL"}}, "storage": values{"class": "fast"},
		"serviceAccount": "bucket", "botVoicePort": 7883,
	}
)

func TestLintChart(t *testing.T) {
	for _, v := range []values{{}, oneNode, cluster, sharedFiles, parse(t, allValues)} {
		for _, m := range lint.All(chartFolder, v, "default", true).Messages {
			if m.Severity > support.InfoSev {
				t.Errorf("%v: %s", v, m)
			}
		}
	}
}

// Kubernetes' own types decode each rendered object, and refuse unknown and duplicate fields.
func TestRenderedObjects(t *testing.T) {
	for name, row := range map[string]struct {
		values  values
		objects int
	}{"one node": {oneNode, 4}, "cluster": {cluster, 5}, "shared files": {sharedFiles, 5}, "all values": {parse(t, allValues), 7}} {
		files, err := render(t, row.values)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		decoder := serializer.NewCodecFactory(scheme.Scheme, serializer.EnableStrict).UniversalDeserializer()
		objects := 0
		for file, text := range files {
			if file == notesFile || strings.TrimSpace(text) == "" {
				continue
			}
			for _, document := range strings.Split(text, "\n---\n") {
				if object, err := yaml.ToJSON([]byte(document)); err != nil || string(object) == "null" {
					t.Errorf("%s: %s: %v", name, file, err)
				}
				if _, _, err := decoder.Decode([]byte(document), nil, nil); err != nil {
					t.Errorf("%s: %s: %v (strict: %v)\n%s", name, file, err, runtime.IsStrictDecodingError(err), document)
				}
				objects++
			}
		}
		if objects != row.objects {
			t.Errorf("%s: %d objects, want %d", name, objects, row.objects)
		}
	}
}

// A node forwards signaling and TURN to ports that the system has chosen for another node's media server.
func TestOnlyNodesReachAllTCPPorts(t *testing.T) {
	files, err := render(t, cluster)
	if err != nil {
		t.Fatal(err)
	}
	var policy networking.NetworkPolicy
	for _, document := range strings.Split(files["rookery/templates/network.yaml"], "\n---\n") {
		if !strings.Contains(document, "kind: NetworkPolicy") {
			continue
		}
		if err := yaml.Unmarshal([]byte(document), &policy); err != nil {
			t.Fatal(err)
		}
	}
	if len(policy.Spec.Ingress) != 2 {
		t.Fatalf("rules: %v, want one for everyone and one for nodes", policy.Spec.Ingress)
	}
	isAllTCP := func(p networking.NetworkPolicyPort) bool { return p.Port == nil && *p.Protocol == "TCP" }
	for _, rule := range policy.Spec.Ingress {
		if isForNodes := len(rule.From) > 0; slices.ContainsFunc(rule.Ports, isAllTCP) != isForNodes {
			t.Errorf("%v may reach %v", rule.From, rule.Ports)
		}
	}
}

// Values with which the nodes could not work together get an error that names the remedy.
func TestRefusedValues(t *testing.T) {
	for want, v := range map[string]values{
		"image is required":        {},
		"put DATABASE_URL into":    {"image": "x", "replicas": 2},
		"in both settings and":     {"image": "x", "settings": values{"A": "b"}, "secret": values{"name": "s", "keys": []any{"A"}}},
		"must be a string":         {"image": "x", "settings": values{"A": values{"b": "c"}}},
		"needs secret.name":        {"image": "x", "secret": values{"keys": []any{"REDIS_URL"}}},
		"set filesClaim, or put R": {"image": "x", "replicas": 2, "secret": values{"name": "s", "keys": []any{"DATABASE_URL"}}},
		"needs a host":             {"image": "x", "ingress": values{"enabled": true}},
		"needs serviceAccount.cre": {"image": "x", "serviceAccount": values{"name": "a", "annotations": values{"b": "c"}}},
		"is in extraEnv, and also": {"image": "x", "settings": values{"A": "b"}, "extraEnv": []any{values{"name": "A"}}},
	} {
		if _, err := render(t, v); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

// The values are YAML, because it is YAML that changes off and 1000000.
func TestVariables(t *testing.T) {
	v, err := chartutil.ReadValues([]byte(`
image: x
replicas: 2
secret: {name: s, keys: [DATABASE_URL, ROOKERY_BLOB_URL, AWS_SECRET_ACCESS_KEY, GOOGLE_APPLICATION_CREDENTIALS, ROOKERY_JOIN, SSL_CERT_FILE, ROOKERY_SMTP_PASSWORD]}
settings:
  ROOKERY_RATE_LIMITS: off
  ROOKERY_API_DOCS: on
  ROOKERY_ACCESS_LOG: off
  ROOKERY_SECURE_COOKIES: true
  TRUST_PROXY: false
  ROOKERY_WRITE_QUEUE: 1000000
  OTEL_TRACES_SAMPLER_ARG: 0.25
  ROOKERY_MEDIA_ADDRESS: 203.0.113.5
  CORS_ORIGIN: [https://a.example.com, https://b.example.com]
  ROOKERY_NODE_NAME: "a: \"b\" # c"
  ROOKERY_PUBLIC_URL:
`))
	if err != nil {
		t.Fatal(err)
	}
	files, err := render(t, v)
	if err != nil {
		t.Fatal(err)
	}
	var nodes apps.StatefulSet
	if err := yaml.Unmarshal([]byte(files["rookery/templates/nodes.yaml"]), &nodes); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, variable := range nodes.Spec.Template.Spec.Containers[0].Env {
		switch from := variable.ValueFrom; {
		case from == nil:
			got = append(got, variable.Name+"="+variable.Value)
		case from.SecretKeyRef != nil:
			got = append(got, variable.Name+" from "+from.SecretKeyRef.Name+"/"+from.SecretKeyRef.Key)
		default:
			got = append(got, variable.Name+" from "+from.FieldRef.FieldPath)
		}
	}
	want := []string{
		"POD_IP from status.podIP",
		"AWS_SECRET_ACCESS_KEY from s/AWS_SECRET_ACCESS_KEY",
		"CORS_ORIGIN=https://a.example.com,https://b.example.com",
		"DATABASE_URL_FILE=/run/secrets/rookery/DATABASE_URL",
		"GOOGLE_APPLICATION_CREDENTIALS=/run/secrets/rookery/GOOGLE_APPLICATION_CREDENTIALS",
		"OTEL_TRACES_SAMPLER_ARG=0.25",
		"ROOKERY_ACCESS_LOG=off",
		"ROOKERY_API_DOCS=on",
		"ROOKERY_BLOB_URL_FILE=/run/secrets/rookery/ROOKERY_BLOB_URL",
		"ROOKERY_CLUSTER_LISTEN=[$(POD_IP)]:7946",
		"ROOKERY_JOIN from s/ROOKERY_JOIN",
		"ROOKERY_MEDIA_ADDRESS=203.0.113.5",
		"ROOKERY_MEDIA_TCP_PORT=7881",
		"ROOKERY_MEDIA_UDP_PORT=7882",
		`ROOKERY_NODE_NAME=a: "b" # c`,
		"ROOKERY_RATE_LIMITS=off",
		"ROOKERY_SECURE_COOKIES=true",
		"ROOKERY_SMTP_PASSWORD_FILE=/run/secrets/rookery/ROOKERY_SMTP_PASSWORD",
		"ROOKERY_WRITE_QUEUE=1000000",
		"SSL_CERT_FILE=/run/secrets/rookery/SSL_CERT_FILE",
		"TRUST_PROXY=false",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestOneReplicaCanBeJoined(t *testing.T) {
	for _, c := range []struct {
		values values
		want   bool
	}{
		{oneNode, false},
		{values{"image": "x", "secret": values{"name": "s", "keys": []any{"DATABASE_URL"}}}, true},
		{values{"image": "x", "settings": values{"DATABASE_URL": "postgres://db"}}, true},
		{values{"image": "x", "settings": values{"DATABASE_URL_FILE": "/vault/url"}}, true},
		{values{"image": "x", "settings": values{"DATABASE_URL": ""}}, false},
		{values{"image": "x", "extraEnv": []any{values{"name": "DATABASE_URL", "value": "postgres://db"}}}, true},
	} {
		files, err := render(t, c.values)
		nodes := files["rookery/templates/nodes.yaml"]
		if err != nil || strings.Contains(nodes, "ROOKERY_CLUSTER_LISTEN") != c.want || strings.Contains(nodes, "ROOKERY_JOIN") {
			t.Errorf("%v: %v\n%s", c.values, err, nodes)
		}
	}
}

// A restore needs the server's volumes and settings, and no probe may restart the pod meanwhile.
func TestMaintenance(t *testing.T) {
	for _, isOn := range []bool{false, true} {
		files, err := render(t, values{"image": "x", "maintenance": isOn})
		if err != nil {
			t.Fatal(err)
		}
		var nodes apps.StatefulSet
		if err := yaml.Unmarshal([]byte(files["rookery/templates/nodes.yaml"]), &nodes); err != nil {
			t.Fatal(err)
		}
		c := nodes.Spec.Template.Spec.Containers[0]
		hasProbe := c.StartupProbe != nil || c.LivenessProbe != nil || c.ReadinessProbe != nil
		if (c.Command != nil) != isOn || hasProbe == isOn || len(c.Env) == 0 || len(c.VolumeMounts) == 0 {
			t.Errorf("maintenance %v: %+v", isOn, c)
		}
	}
}

func render(t *testing.T, v values) (map[string]string, error) {
	t.Helper()
	return renderChart(loadChart(t), v)
}

func TestComposeFile(t *testing.T) {
	for _, profiles := range [][]string{nil, {"https"}} {
		options, err := cli.NewProjectOptions([]string{"../../compose.yaml"}, cli.WithProfiles(profiles))
		if err != nil {
			t.Fatal(err)
		}
		project, err := options.LoadProject(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if len(project.Services) != 1+len(profiles) {
			t.Errorf("profiles %v: services %v", profiles, project.ServiceNames())
		}
		build := project.Services["rookery"].Build
		if _, err := os.Stat(build.Context + "/" + build.Dockerfile); err != nil {
			t.Error(err)
		}
	}
}

func TestComposeSettings(t *testing.T) {
	for line, want := range map[string][]string{
		"":                                   {"image rookery", "TRUST_PROXY=uniquelocal", "7882:7882/udp", "7881:7881/tcp"},
		"SERVER_IMAGE=example.com/rookery:1": {"image example.com/rookery:1"},
		"ROOKERY_SMTP_HOST=mail.example.com": {"ROOKERY_SMTP_HOST=mail.example.com"},
		"JWT_SECRET='a$b #c'":                {"JWT_SECRET=a$b #c"},
		"TRUST_PROXY=":                       {"TRUST_PROXY="},
		"ROOKERY_PUBLIC_URL=https://a.test":  {"ROOKERY_PUBLIC_URL=https://a.test"},
		"PUBLIC_URL=https://a.test":          {"ROOKERY_PUBLIC_URL=https://a.test"},
		"ROOKERY_MEDIA_ADDRESS=203.0.113.5":  {"ROOKERY_MEDIA_ADDRESS=203.0.113.5"},
		"MEDIA_ADDRESS=203.0.113.5":          {"ROOKERY_MEDIA_ADDRESS=203.0.113.5"},
		"ROOKERY_MEDIA_LAN_ADDRESS=10.0.0.2": {"ROOKERY_MEDIA_LAN_ADDRESS=10.0.0.2"},
		"MEDIA_LAN_ADDRESS=10.0.0.2":         {"ROOKERY_MEDIA_LAN_ADDRESS=10.0.0.2"},
		"ROOKERY_MEDIA_UDP_PORT=9000":        {"ROOKERY_MEDIA_UDP_PORT=9000", "9000:9000/udp"},
		"ROOKERY_MEDIA_TCP_PORT=9000":        {"ROOKERY_MEDIA_TCP_PORT=9000", "9000:9000/tcp"},
		"MEDIA_TCP_PORT=9000":                {"ROOKERY_MEDIA_TCP_PORT=9000", "9000:9000/tcp"},
	} {
		got := describeService(t, line)
		for _, item := range want {
			if !slices.Contains(got, item) {
				t.Errorf("with %q in .env, %q is missing from %q", line, item, got)
			}
		}
	}
}

// describeService lists the image, variables and ports that Compose gives the server with this .env file.
func describeService(t *testing.T, dotEnv string) []string {
	t.Helper()
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, ".env"), []byte(dotEnv), 0o600); err != nil {
		t.Fatal(err)
	}
	options, err := cli.NewProjectOptions([]string{"../../compose.yaml"},
		cli.WithWorkingDirectory(folder), cli.WithEnvFiles(), cli.WithDotEnv)
	if err != nil {
		t.Fatal(err)
	}
	project, err := options.LoadProject(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	service := project.Services["rookery"]
	items := append(service.Environment.ToMapping().Values(), "image "+service.Image)
	for _, port := range service.Ports {
		items = append(items, fmt.Sprintf("%s:%d/%s", port.Published, port.Target, port.Protocol))
	}
	return items
}

func TestDockerfile(t *testing.T) {
	file, err := os.Open("../../container/Dockerfile")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	parsed, err := parser.Parse(file)
	if err != nil {
		t.Fatal(err)
	}
	stages, _, err := instructions.Parse(parsed.AST, nil)
	if err != nil || len(stages) != 2 {
		t.Errorf("%d stages, %v", len(stages), err)
	}
}
