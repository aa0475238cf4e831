package webtest

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/chromedp"
)

// heapSnapshot is the part of V8's format that Memory reads.
type heapSnapshot struct {
	Snapshot struct {
		Meta struct {
			NodeFields []string          `json:"node_fields"`
			NodeTypes  []json.RawMessage `json:"node_types"` // for each field; that of "type" is a list of names
		}
	}
	Nodes []int // the fields of one node after the other
}

// valueTypes are the nodes that scripts create. The others, such as code and internal tables, grow by hundreds of kilobytes
// whenever V8 decides to optimize functions, which depends on the load of the machine.
var valueTypes = []string{"object", "closure", "string", "concatenated string"}

// Memory returns the size in bytes of the values that the scripts of the page keep.
func (p *Person) Memory() int {
	p.t.Helper()
	p.Settle()
	heap := p.takeHeapSnapshot()
	fields := heap.Snapshot.Meta.NodeFields
	typeField, sizeField := slices.Index(fields, "type"), slices.Index(fields, "self_size")
	var types []string
	if err := json.Unmarshal(heap.Snapshot.Meta.NodeTypes[typeField], &types); err != nil {
		p.t.Fatal(err)
	}
	size := 0
	for node := range slices.Chunk(heap.Nodes, len(fields)) {
		if slices.Contains(valueTypes, types[node[typeField]]) {
			size += node[sizeField]
		}
	}
	return size
}

func (p *Person) takeHeapSnapshot() (heap heapSnapshot) {
	p.t.Helper()
	ctx, cancel := context.WithCancel(p.ctx)
	defer cancel()
	var text strings.Builder // all chunks arrive before the reply
	err := chromedp.Listen(ctx, func(event any) {
		if e, ok := event.(*heapprofiler.EventAddHeapSnapshotChunk); ok {
			text.WriteString(e.Chunk)
		}
	})
	if err != nil {
		p.t.Fatal(err)
	}
	callDevTools(p, heapprofiler.TakeHeapSnapshot, heapprofiler.TakeHeapSnapshotParams{})
	if err := json.Unmarshal([]byte(text.String()), &heap); err != nil {
		p.t.Fatal(err)
	}
	return heap
}
