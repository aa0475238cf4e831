package discord

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// On this server every thread needs a first message. In Discord, that is the message on which the thread was started, and
// it has the same id as the thread. It is in the export of the channel or, in a forum, in the export of the thread.
//
// The first message may be missing: it was deleted, or the thread was started without one. The import then passes on a
// substitute with the thread's id as its Key, so that the replies find it. The substitute is:
//
//  1. the notice "Started a thread" from the channel, which is passed on after the whole channel was read,
//  2. otherwise an empty message, which is passed on after the whole thread was read.

// maxHeldNotices is how many notices "Started a thread" of one channel stay in memory.
const maxHeldNotices = 100_000

// threadNotice is a notice about a new thread.
type threadNotice struct {
	location string // for reports
	message  importer.Message
}

// isReadingThread reports whether the place that is being read becomes a thread of a parent channel.
func (r *placeReader) isReadingThread() bool { return r.place.parent != "" }

// holdThreadNotice keeps the notice m for addThreadStarts, if it announces an exported thread of this channel. Otherwise it
// returns false. announced is the notice's reference to the thread, or nil.
func (r *placeReader) holdThreadNotice(location string, announced *reference, m importer.Message) bool {
	if announced == nil || len(r.threads) >= maxHeldNotices {
		return false
	}
	threadID := announced.ChannelID // Discord treats a thread as a kind of channel
	thread := r.places[threadID]
	thisChannel := string(r.place.destination()) // the channel that gets the messages that are being read
	isThreadOfThisChannel := thread != nil && thread.parent == thisChannel
	if r.isReadingThread() || !isThreadOfThisChannel {
		return false
	}
	m.Key = importer.Key(threadID)
	m.Text, m.IsStandIn = []importer.Span{{Text: "Started a thread: " + thread.channel.Name}}, true
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	extra.Thread = &protocol.NamedThread{Name: thread.threadName()}
	m.Extra = &extra
	r.threads[threadID] = threadNotice{location, m}
	return true
}

// addThreadStarts passes on the substitutes for missing first messages, as described above. After a channel was read,
// these are the notices that were held back. After a thread was read, it is an empty message.
func (r *placeReader) addThreadStarts() error {
	for _, id := range slices.Sorted(maps.Keys(r.threads)) {
		if r.places[id].hasFirstMessage { // an export has the real first message, so no substitute is needed
			r.out.LeaveOut(r.threads[id].location, importer.KindMessage, "it only announces a thread, which is imported")
			continue
		}
		r.places[id].hasNotice = true
		n := r.threads[id]
		if err := r.out.Add(n.location, n.message); err != nil {
			return err
		}
	}
	// Channels are read before their threads, so hasNotice is already set if the channel had a notice for this thread.
	if !r.isReadingThread() || r.place.hasFirstMessage || r.place.hasNotice {
		return nil
	}
	return r.addEmptyFirstMessage()
}

// addEmptyFirstMessage passes on a first message for the thread that was just read. It has only the name of the thread.
func (r *placeReader) addEmptyFirstMessage() error {
	id := r.place.channel.ID
	return r.out.Add(shortPath(r.place.path), importer.Message{
		Key: importer.Key(id), Channel: r.place.destination(),
		SentAt: timeOf(id),          // a Discord id contains the time of its creation
		Order:  int64(numberOf(id)), // messages of the same millisecond are sorted by id
		Extra:  &protocol.MessageExtra{Thread: &protocol.NamedThread{Name: r.place.threadName(), Emptied: true}}, IsStandIn: true,
	})
}

// threadName is never empty, which would mean that the name was erased.
func (p *place) threadName() string { return cmp.Or(rules.FitThreadName(p.channel.Name), "Thread") }
