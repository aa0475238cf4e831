package conversation

import (
	"slices"
	"sort"
)

const maxRecent = 128

// recentMessages has all messages of a conversation with a seq above evictedSeq, except thread replies.
type recentMessages struct {
	list       []*entry // oldest first
	evictedSeq int64    // seq of the newest evicted message; 0: none was evicted
}

// add appends a new message. If there are too many, it removes the oldest one and returns it.
func (r *recentMessages) add(e *entry) (evicted *entry) {
	r.list = append(r.list, e)
	if len(r.list) <= maxRecent {
		return nil
	}
	evicted = r.list[0]
	r.list[0] = nil // frees the entry, because the array stays in use
	r.list = r.list[1:]
	r.evictedSeq = evicted.msg.Seq
	return evicted
}

func (r *recentMessages) remove(e *entry) {
	r.list = slices.DeleteFunc(r.list, func(other *entry) bool { return other == e })
}

// indexAfter returns the index of the first message after seq, or len(r.list) if there is none.
func (r *recentMessages) indexAfter(seq int64) int {
	return sort.Search(len(r.list), func(i int) bool { return r.list[i].msg.Seq > seq })
}
