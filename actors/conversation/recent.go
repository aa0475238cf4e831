package conversation

import (
	"slices"
	"sort"

	"github.com/rookery-chat/rookery/protocol"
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

// page returns the messages of a page, oldest first, and the seq after which the next page starts, or 0 if there is none.
// isInMemory is false if the page may include evicted messages. A grant.Cursor of 0 starts at the oldest or newest message.
func (r *recentMessages) page(grant protocol.PageGrant) (list []*entry, cursor int64, isInMemory bool) {
	list = r.list
	if grant.Newer {
		if list = list[r.indexAfter(grant.Cursor):]; len(list) > grant.Limit {
			list, cursor = list[:grant.Limit], list[grant.Limit-1].msg.Seq
		}
		return list, cursor, grant.Cursor >= r.evictedSeq
	}
	if grant.Cursor != 0 {
		list = list[:r.indexAfter(grant.Cursor-1)] // older than the cursor
	}
	if first := len(list) - grant.Limit; first > 0 { // there are older messages
		return list[first:], list[first].msg.Seq, true
	}
	return list, 0, r.evictedSeq == 0
}
