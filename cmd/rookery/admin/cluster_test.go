package admin

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestFindNode(t *testing.T) {
	t.Parallel()
	nodes := []protocol.ClusterNode{
		{ID: "a1", Name: "host", Self: true}, {ID: "a2", Name: "host"}, {ID: "b1", Name: "a"}, {ID: "c1", Name: "twin"},
		{ID: "c2", Name: "twin"},
	}
	for _, row := range []struct{ argument, nodeName, want string }{
		{"", "", "a1"},
		{"b", "", "b1"},
		{"a", "", "b1"}, // a name wins over the beginning of an id
		{"c", "", "several nodes match c"},
		{"twin", "", "(c1, c2)"},
		{"host", "", "several nodes match host"},
		{"tw", "", "no node has the id or name tw"},
		{"", "a", "b1"},
		{"", "host", "a1"}, // the setting of this node
		{"", "b", "no node has the name b"},
		{"a2", "a", "a2"},
	} {
		n, err := findNode(nodes, row.argument, row.nodeName)
		if err == nil && n.ID != row.want || err != nil && (len(row.want) == 2 || !strings.Contains(err.Error(), row.want)) {
			t.Errorf("argument %q, --node-name %q: got %v, %v, want %s", row.argument, row.nodeName, n, err, row.want)
		}
	}
}
