package crowd

import (
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
)

// Timeout is how long a person waits for a connection or a reply.
const Timeout = 15 * time.Second

// Crowd is the people on one server or cluster.
type Crowd struct {
	// OnRequest, if set, is called with each frame that a person sends. Set it before the first Open.
	OnRequest func(frame []byte)

	origins   []string
	began     time.Time // each message contains its send time, as nanoseconds since began
	lastPages sync.Map  // the *page that was decompressed last, by channel
	events    eventCache

	mu     sync.Mutex
	report Report
}

// New returns a crowd without people for the server at an origin, such as https://chat.example.com. A cluster without a load
// balancer has an origin for each node.
func New(origins ...string) *Crowd {
	return &Crowd{origins: origins, began: time.Now()}
}

// socketURL names the community, so that a proxy can send its sockets to the same node.
func (c *Crowd) socketURL(v Visit) string {
	url := "ws" + strings.TrimPrefix(c.origins[v.Node], "http") + "/ws"
	if v.Community != "" {
		url += "?community=" + v.Community
	}
	return url
}

// Report is what the people of a crowd have experienced.
type Report struct {
	Delivery load.Histogram // from sending a message until a person receives it
	Storage  load.Histogram // from sending a message until the server has stored it; one value for each message
	PageLoad load.Histogram // from requesting a page of messages until the reply

	Requests     map[string]int // by operation
	Events       map[string]int // by name
	Failed       int            // requests that failed, and connections that ended
	FirstFailure error
}

// TakeReport returns what has happened since the previous call.
func (c *Crowd) TakeReport() *Report {
	c.mu.Lock()
	defer c.mu.Unlock()
	report := c.report
	c.report = Report{}
	return &report
}

// recordWait adds the time since start to one of the histograms of c.report.
func (c *Crowd) recordWait(waits *load.Histogram, start time.Time) {
	wait := time.Since(start)
	c.mu.Lock()
	defer c.mu.Unlock()
	waits.Add(wait.Nanoseconds())
}

func (c *Crowd) recordRequest(op string, frame []byte) {
	if c.OnRequest != nil {
		c.OnRequest(frame)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.report.Requests == nil {
		c.report.Requests = map[string]int{}
	}
	c.report.Requests[op]++
}

func (c *Crowd) recordEvent(name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.report.Events == nil {
		c.report.Events = map[string]int{}
	}
	c.report.Events[name]++
}

func (c *Crowd) recordFailure(err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.report.Failed++
	if c.report.FirstFailure == nil {
		c.report.FirstFailure = err
	}
}
