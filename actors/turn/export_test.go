package turn

import (
	"reflect"

	"github.com/rookery-chat/rookery/protocol"
)

// Handles reports whether the kind has a handler for the operation.
func (k *Kind[S]) Handles(op *protocol.Operation) bool {
	return k.handlers[reflect.PointerTo(op.Command())] != nil
}
