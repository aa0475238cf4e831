package discord

import (
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
)

// A thread of Discord has the id of the message on which it was started. That message is in the export of the channel,
// or, in a forum, in that of the thread. Some threads have no such message, because it was deleted or the thread was
// started without one. On this server every thread needs a first message, so the import uses a substitute. Its Key, by
// which the replies refer to it, is the id of the thread. The substitute is:
//
//  1. the notice "Started a thread" in the channel, which is passed on at the end of the channel,
//  2. otherwise a message with the name of the thread, which is passed on at the end of the thread.

// maxHeldNotices is how many notices "Started a thread" of one channel stay in memory.
const maxHeldNotices = 100_000

// threadNotice is a notice about a new thread.
type threadNotice struct {
	location string // for reports
	message  importer.Message
}

// holdThreadNotice keeps the notice m in r.threads until the end of the channel, if it is about an exported thread of this
// channel. Otherwise it returns false: the notice is an ordinary message. about is what the notice refers to, or nil.
func (r *placeReader) holdThreadNotice(location string, about *reference, m importer.Message) bool {
	if about == nil || len(r.threads) >= maxHeldNotices {
		return false
	}
	threadID := about.ChannelID // Discord treats a thread as a kind of channel
	thread := r.places[threadID]
	isReadingThread := r.place.parent != ""      // parent is the id of the channel into which a thread is imported
	thisChannel := string(r.place.destination()) // the channel that gets the messages that are being read
	isThreadOfThisChannel := thread != nil && thread.parent == thisChannel
	if isReadingThread || !isThreadOfThisChannel {
		return false
	}
	m.Key = importer.Key(threadID)
	m.Text = []importer.Span{{Text: "Started a thread: " + thread.channel.Name}}
	r.threads[threadID] = threadNotice{location, m}
	return true
}

// addThreadStarts passes on the substitutes for missing first messages, as described above. After a channel was read,
// these are the notices that were held back. After a thread was read, it is a message with the name of the thread.
func (r *placeReader) addThreadStarts() error {
	for _, id := range slices.Sorted(maps.Keys(r.threads)) {
		if r.places[id].hasFirstMessage { // an export has the real first message, so no substitute is needed
			continue
		}
		r.places[id].hasNotice = true
		n := r.threads[id]
		if err := r.out.Add(n.location, n.message); err != nil {
			return err
		}
	}
	isReadingThread := r.place.parent != ""
	if !isReadingThread || r.place.hasFirstMessage || r.place.hasNotice {
		return nil
	}
	return r.addTitleMessage()
}

// addTitleMessage passes on a first message for the thread that was just read. Its text is the name of the thread.
func (r *placeReader) addTitleMessage() error {
	// A Discord id contains the time of its creation. As a number, it also orders messages of the same millisecond.
	id := r.place.channel.ID
	return r.out.Add(shortPath(r.place.path), importer.Message{
		Key: importer.Key(id), Channel: r.place.destination(), SentAt: timeOf(id), Order: int64(numberOf(id)),
		Text: []importer.Span{{Text: threadTitle(r.place)}},
	})
}

// threadTitle returns the name of a thread as a bold line, for the text of its first message.
func threadTitle(p *place) string { return importer.Bold(p.channel.Name) }
