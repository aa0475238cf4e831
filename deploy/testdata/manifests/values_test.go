package manifests

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
)

const (
	nodesFile = "rookery/templates/nodes.yaml"
	notesFile = "rookery/templates/NOTES.txt"
)

// allValues differ from the defaults in every value.
const allValues = `
image: registry.example.com/rookery:1
imagePullPolicy: Always
imagePullSecrets: [{name: login}]
replicas: 2
podManagementPolicy: Parallel
secret: {name: rookery, keys: [JWT_SECRET]}
serviceAccount: {create: true, name: bucket, annotations: {example.com/role: chat}}
settings: {TRUST_PROXY: 10.0.0.0/8}
extraEnv: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: postgres, key: uri}}}]
ingress:
  enabled: true
  className: haproxy
  annotations: {example.com/issuer: acme}
  hosts: [{host: chat.example.com}, {host: api.example.com, paths: [{path: /api, pathType: Exact}]}]
  tls: [{secretName: tls, hosts: [chat.example.com]}]
service: {type: LoadBalancer}
serviceAnnotations: {example.com/internal: "true"}
storage: {size: 1Gi, class: fast}
filesClaim: uploads
voicePort: 9000
voiceTCPPort: 9001
botVoicePort: 9002
maintenance: true
resources: {limits: {memory: 1Gi}}
nodeSelector: {disk: ssd}
tolerations: [{key: chat, operator: Exists}]
affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}
topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
priorityClassName: high
podLabels: {tier: web}
podAnnotations: {example.com/scrape: "true"}
extraVolumes: [{name: backups, persistentVolumeClaim: {claimName: backups}}]
extraVolumeMounts: [{name: backups, mountPath: /backups}]
commonLabels: {team: chat}
commonAnnotations: {example.com/owner: chat}
podSecurityContext: {fsGroup: 2000}
securityContext: {readOnlyRootFilesystem: false}
`

// releasedDefaults are the values.yaml of version 1.0.0, which --reuse-values puts in the place of today's.
const releasedDefaults = `{image: "", replicas: 1, secret: {name: "", keys: []}, serviceAccount: "", settings: {},
  storage: {size: 20Gi, class: ""}, filesClaim: "", voicePort: 7882, voiceTCPPort: 7881, botVoicePort: 0, maintenance: false,
  resources: {requests: {cpu: 250m, memory: 512Mi}}}`

func parse(t *testing.T, text string) values {
	t.Helper()
	v, err := chartutil.ReadValues([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func loadChart(t *testing.T) *chart.Chart {
	t.Helper()
	c, err := loader.Load(chartFolder)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

var release = chartutil.ReleaseOptions{Name: "chat", Namespace: "default"}

// renderChart checks the values against the schema, and renders without a cluster, as helm template does.
func renderChart(c *chart.Chart, v values) (map[string]string, error) {
	all, err := chartutil.ToRenderValues(c, v, release, nil)
	if err != nil {
		return nil, err
	}
	return engine.Render(c, all)
}

func mustRender(t *testing.T, c *chart.Chart, v values) map[string]string {
	t.Helper()
	files, err := renderChart(c, v)
	if err != nil {
		t.Fatalf("%v: %v", v, err)
	}
	return files
}

// The schema allows exactly the values of values.yaml, and each changes an object.
func TestNoValueIsIgnored(t *testing.T) {
	c, all := loadChart(t), parse(t, allValues)
	var schema struct{ Properties values }
	if err := json.Unmarshal(c.Schema, &schema); err != nil {
		t.Fatal(err)
	}
	delete(schema.Properties, "global")
	delete(schema.Properties, "enabled")
	names := slices.Sorted(maps.Keys(c.Values))
	for source, v := range map[string]values{"the schema": schema.Properties, "allValues": all} {
		if got := slices.Sorted(maps.Keys(v)); !slices.Equal(got, names) {
			t.Errorf("%s has %v, and values.yaml %v", source, got, names)
		}
	}
	with := mustRender(t, c, all)
	delete(with, notesFile)
	for _, name := range names {
		others := maps.Clone(all)
		delete(others, name)
		without, _ := renderChart(c, others) // an error is a change too
		delete(without, notesFile)
		if maps.Equal(with, without) {
			t.Errorf("%s changes nothing", name)
		}
	}
}

func TestSchemaNamesMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"nodeselector: {a: b}":                        "nodeselector",
		"secret: {name: s, key: [A]}":                 "key",
		"storage: {storageClass: fast}":               "storageClass",
		"service: {annotations: {a: b}}":              "annotations",
		"serviceAccount: {nmae: a}":                   "nmae",
		"ingress: {enabled: true, host: example.com}": "host",
		"resources: {memory: 1Gi}":                    "memory",
		"imagePullSecrets: [login]":                   "imagePullSecrets",
		"podAnnotations: {scrape: true}":              "scrape",
		"podLabels: {app.kubernetes.io/name: other}":  "podLabels",
		"podManagementPolicy: parallel":               "podManagementPolicy",
		"replicas: -1":                                "replicas",
		"voicePort: 65536":                            "voicePort",
		`maintenance: "false"`:                        "maintenance", // a template would take this string for true
	} {
		if _, err := render(t, parse(t, "image: x\n"+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want an error with %q", text, err, want)
		}
	}
}

// Each row must work with today's defaults, with --reuse-values, and in a subchart. A text after "!" must be absent.
func TestValues(t *testing.T) {
	for text, want := range map[string]string{
		// These worked with version 1.0.0.
		`replicas: "1"`:                          "replicas: 1\n",
		"replicas: 0":                            "replicas: 0\n",
		`voicePort: "9000"`:                      "hostPort: 9000,",
		"voicePort: false":                       "!hostPort",
		"voicePort: null":                        "!hostPort",
		"serviceAccount: bucket":                 `serviceAccountName: "bucket"`,
		"serviceAccount: null":                   "!serviceAccountName",
		"secret: {name: 123, keys: null}":        `secretName: "123"`,
		"settings: null\nresources: null":        "!memory",
		"storage: {size: 1000, class: null}":     "storage: 1000}",
		`maintenance: "true"`:                    "sleep infinity",
		"x-name: &name files\nfilesClaim: *name": `claimName: "files"`,

		"serviceAccount: {create: true}":                       `serviceAccountName: "chat"`,
		"serviceAccount: {name: bucket}":                       "!kind: ServiceAccount",
		"ingress: {enabled: true, hosts: [{host: a.example}]}": `- path: "/"`,
		"ingress: {hosts: [{host: a.example}]}":                "!kind: Ingress",
		"extraEnv: [{name: ROOKERY_MEDIA_ADDRESS, value: a}]":  "!status.hostIP",
		"podSecurityContext: {fsGroup: 2000}":                  `{"fsGroup":2000,"fsGroupChangePolicy":"OnRootMismatch",`,
		`podSecurityContext: {runAsUser: ""}`:                  "!runAsUser",
		"podSecurityContext: {runAsUser: null}":                "!runAsUser",
		"securityContext: {readOnlyRootFilesystem: false}":     `{"drop":["ALL"]},"readOnlyRootFilesystem":false}`,
		"commonLabels: {a: b}":                                 `!matchLabels: {"a"`,
		"commonLabels: {a: c}\ncommonAnnotations: {a: c}":      "volumeClaimTemplates:\n    - metadata: {name: data}\n",

		// The notes.
		"": "logs chat-0 | grep setup-token",
		"settings: {ROOKERY_PUBLIC_URL: https://a}": "!port-forward",
		"voicePort: 7882":                   "Pod Security",
		"voicePort: 0":                      "!Pod Security",
		"voicePort: 0\nbotVoicePort: 7883":  "Pod Security",
		"podManagementPolicy: OrderedReady": "--cascade=orphan",
		"podManagementPolicy: Parallel":     "!--cascade=orphan",
	} {
		own := "image: x\n" + text
		reused := loadChart(t)
		reused.Values = parse(t, releasedDefaults)
		parent := &chart.Chart{Metadata: &chart.Metadata{Name: "parent"}}
		parent.AddDependency(loadChart(t))
		for way, files := range map[string]map[string]string{
			"installed": mustRender(t, loadChart(t), parse(t, own)),
			"reused":    mustRender(t, reused, parse(t, own)),
			"subchart":  mustRender(t, parent, values{"global": values{"a": "b"}, "rookery": parse(t, own+"\nenabled: true")}),
		} {
			all := strings.Join(slices.Collect(maps.Values(files)), "\n")
			if part, isAbsent := strings.CutPrefix(want, "!"); strings.Contains(all, part) == isAbsent {
				t.Errorf("%s with %q: want %q", way, text, want)
			}
		}
	}
}

// New values have their defaults in the templates, so --reuse-values gives the same pods.
func TestReusedValuesGiveTheSamePods(t *testing.T) {
	reused := loadChart(t)
	reused.Values = parse(t, releasedDefaults)
	if got, want := mustRender(t, reused, cluster)[nodesFile], mustRender(t, loadChart(t), cluster)[nodesFile]; got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}
