package servertest

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	collector "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestMetrics reads the figures of a cluster in all the ways that operators have.
func TestMetrics(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database, listen, token := pgtest.URL(t), freeAddr(t), "a token for Prometheus"
	first := joinCluster(t, database, nil, "--metrics-listen", listen, "--metrics-token", token)
	second := joinCluster(t, database, []*node{first})
	awaitMembers(t, first, 2)
	owner, err := first.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	showMessages(t, first, owner.Token)
	await(t, "Prometheus sees the connection", func() bool {
		_, text := readPage(t, "http://"+listen+"/metrics", "")
		return strings.Contains(text, "\nrookery_connections 1\n") && strings.Contains(text, "\nrookery_users_online 1\n") &&
			strings.Contains(text, "\nrookery_cluster_nodes 2\n") && strings.Contains(text, "\ngo_goroutines ")
	})
	if status, _ := readPage(t, first.url()+"/metrics", ""); status != http.StatusUnauthorized {
		t.Errorf("metrics without the token: status %d", status)
	}
	if status, text := readPage(t, first.url()+"/metrics", token); status != http.StatusOK || !strings.Contains(text, "rookery_commit_seconds_bucket") {
		t.Errorf("metrics with the token: status %d, %.100s", status, text)
	}
	if _, text := readPage(t, second.url()+"/metrics", token); strings.Contains(text, "rookery_") {
		t.Error("a node without --metrics-token serves metrics to clients")
	}

	var nodes []struct {
		Error string
		Stats struct{ Sockets struct{ Open int } }
	}
	_, text := readPage(t, "http://"+second.profile+"/debug/stats?nodes=all", "")
	if err := json.Unmarshal([]byte(text), &nodes); err != nil || len(nodes) != 2 || nodes[0].Error+nodes[1].Error != "" ||
		nodes[0].Stats.Sockets.Open+nodes[1].Stats.Sockets.Open != 1 {
		t.Errorf("figures of all nodes: %v, %s", err, text)
	}
}

// readPage returns the status and the body of a GET request.
func readPage(t *testing.T, url, token string) (status int, body string) {
	t.Helper()
	req, err := http.NewRequestWithContext(within(t), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	content, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res.StatusCode, string(content)
}

// TestTrace follows a message through two nodes. Its spans must form one tree.
func TestTrace(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	ctx := within(t)
	spans := receiveSpans(t)
	database := pgtest.URL(t)
	settings := func(name string) []string {
		return []string{variablePrefix + "OTEL_EXPORTER_OTLP_ENDPOINT=" + spans.url, variablePrefix + "OTEL_BSP_SCHEDULE_DELAY=50", variablePrefix + "OTEL_SERVICE_NAME=" + name}
	}
	first := joinCluster(t, database, nil, settings("first")...)
	second := joinCluster(t, database, []*node{first}, settings("second")...)
	awaitMembers(t, first, 2)
	awaitMembers(t, second, 2)
	owner, err := first.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	screens := []*displayedMessages{showMessages(t, first, owner.Token), showMessages(t, second, owner.Token)}
	// One of the nodes owns the channel, so one of these messages crosses nodes on its way to the actor.
	for _, n := range []*node{first, second} {
		if err := n.api().WithToken(owner.Token).Call(ctx, "POST", "/api/messages", load.MessageBody(owner.General, "hello"), nil); err != nil {
			t.Fatal(err)
		}
	}
	for _, screen := range screens {
		await(t, "clients of both nodes receive the messages", func() bool { return screen.count("hello") == 2 })
	}
	await(t, "both messages are traced to the clients of both nodes", func() bool { return spans.completeMessages() == 2 })
}

// span is a step of a request, as a node has reported it.
type span struct{ id, parent, trace, name, node string }

// spanReceiver is a server that accepts traces by OTLP.
type spanReceiver struct {
	url string

	mu    sync.Mutex
	spans []span
}

func receiveSpans(t *testing.T) *spanReceiver {
	t.Helper()
	r := &spanReceiver{}
	server := httptest.NewServer(r)
	t.Cleanup(server.Close)
	r.url = server.URL
	return r
}

func (r *spanReceiver) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	body, err := io.ReadAll(req.Body)
	var export collector.ExportTraceServiceRequest
	if err != nil || proto.Unmarshal(body, &export) != nil || req.URL.Path != "/v1/traces" {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, from := range export.ResourceSpans {
		node := ""
		for _, a := range from.Resource.Attributes {
			if a.Key == "service.name" {
				node = a.Value.GetStringValue()
			}
		}
		for _, scope := range from.ScopeSpans {
			for _, s := range scope.Spans {
				r.spans = append(r.spans, span{string(s.SpanId), string(s.ParentSpanId), string(s.TraceId), s.Name, node})
			}
		}
	}
}

// completeMessages returns how many messages have all their spans: those of the request, its actor and the commit, and a
// delivery at each node.
func (r *spanReceiver) completeMessages() (n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, request := range r.spans {
		if request.name != "message.send" || request.parent != "" {
			continue
		}
		for _, actor := range r.below(request, "channel") {
			deliveredAt := map[string]bool{}
			for _, d := range r.below(actor, "deliver") {
				deliveredAt[d.node] = true
			}
			if len(r.below(actor, "commit")) == 1 && deliveredAt["first"] && deliveredAt["second"] {
				n++
			}
		}
	}
	return n
}

// below returns the children of a span that have this name.
func (r *spanReceiver) below(parent span, name string) (list []span) {
	for _, s := range r.spans {
		if s.trace == parent.trace && s.parent == parent.id && s.name == name {
			list = append(list, s)
		}
	}
	return list
}
