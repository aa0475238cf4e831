package apidocs

import (
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestSchemaNamesAreUnique checks that no two types have the same schema name.
func TestSchemaNamesAreUnique(t *testing.T) {
	t.Parallel()
	types := map[string]reflect.Type{}
	for _, op := range protocol.Operations() {
		for _, typ := range []reflect.Type{op.Request(), op.ResponseType()} {
			if typ = dereference(typ); typ.Kind() == reflect.Slice {
				typ = typ.Elem()
			}
			name := openAPIName(typ, inReply)
			if other := types[name]; other != nil && other != typ {
				t.Errorf("%v and %v are both called %s", typ, other, name)
			}
			if original := schemaAliases[name]; original != "" {
				t.Errorf("%v is called %s, which is an alias of %s", typ, name, original)
			}
			types[name] = typ
		}
	}
}
