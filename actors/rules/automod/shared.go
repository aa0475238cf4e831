package automod

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"runtime"
	"sync"
	"weak"

	"golang.org/x/sync/singleflight"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	sharedFilters  cache[Filter]
	sharedMatchers cache[wordMatcher] // so that a change to one rule doesn't compile the others again
)

// Digest identifies a list of rules.
func Digest(rules []protocol.AutoModRule) string {
	encoded, _ := json.Marshal(rules) // has only texts, numbers and ids
	sum := sha256.Sum256(encoded)
	return hex.EncodeToString(sum[:16])
}

// Shared is like Compile, but returns the filter that another actor of this node already has for the same rules.
func Shared(digest string, rules []protocol.AutoModRule) *Filter {
	return sharedFilters.get(digest, func() *Filter {
		f := Compile(rules...)
		f.Digest = digest
		return f
	})
}

// cache keeps a value only as long as an actor has it.
type cache[T any] struct {
	inUse     sync.Map // digest -> weak.Pointer[T]
	compiling singleflight.Group
}

func (c *cache[T]) get(digest string, compile func() *T) *T {
	value, _, _ := c.compiling.Do(digest, func() (any, error) {
		if entry, exists := c.inUse.Load(digest); exists {
			if value := entry.(weak.Pointer[T]).Value(); value != nil {
				return value, nil
			}
		}
		value := compile()
		entry := weak.Make(value)
		c.inUse.Store(digest, entry)
		runtime.AddCleanup(value, func(digest string) { c.inUse.CompareAndDelete(digest, entry) }, digest)
		return value, nil
	})
	return value.(*T)
}
