package gateway

import "github.com/rookery-chat/rookery/protocol/discord"

// maxOutboxBytes limits the dispatches that are written but not confirmed. It is above what the buffers of the two
// kernels can lose when a connection breaks.
const maxOutboxBytes = 8 << 20

// outbox numbers the dispatches of a session from 1, and keeps the latest.
type outbox struct {
	dispatches []discord.Dispatch
	lastNumber int64 // of the last of dispatches
	unwritten  int   // how many at the end of dispatches the socket has not taken yet
	bytes      int
}

func sizeOf(d discord.Dispatch) int {
	const overhead = 100
	return overhead + len(d.Data)
}

func (o *outbox) add(list ...discord.Dispatch) {
	for _, d := range list {
		o.bytes += sizeOf(d)
	}
	o.dispatches = append(o.dispatches, list...)
	o.lastNumber += int64(len(list))
	o.unwritten += len(list)
}

func (o *outbox) firstUnwritten() (number int64, d discord.Dispatch) {
	return o.lastNumber - int64(o.unwritten) + 1, o.dispatches[len(o.dispatches)-o.unwritten]
}

// trim drops the written dispatches up to the number confirmed, and those beyond maxOutboxBytes.
func (o *outbox) trim(confirmed int64) {
	for len(o.dispatches) > o.unwritten {
		firstNumber := o.lastNumber - int64(len(o.dispatches)) + 1
		if firstNumber > confirmed && o.bytes <= maxOutboxBytes {
			return
		}
		o.bytes -= sizeOf(o.dispatches[0])
		o.dispatches = withoutFirst(o.dispatches)
	}
}

// after returns the dispatches after a number. ok is false if some were dropped, or if there is no such number.
func (o *outbox) after(number int64) (list []discord.Dispatch, ok bool) {
	if number > o.lastNumber || number < o.lastNumber-int64(len(o.dispatches)) {
		return nil, false
	}
	return o.dispatches[len(o.dispatches)-int(o.lastNumber-number):], true
}
