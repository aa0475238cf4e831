package servertest

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
)

// violations has the examples of each guarantee that a history has broken.
type violations map[string][]string

const (
	lostMessage       = "an acknowledged message is not stored"
	storedTwice       = "a message is stored twice"
	receivedTwice     = "a client received a message twice"
	wrongOrder        = "a client received messages in another order than the stored one"
	silentGap         = "a client missed a message without notice"
	phantomMessage    = "a client kept a message that is not stored"
	acceptedAfterLoss = "a node accepted a request after a confirmed loss of permission"
	receivedAfterLoss = "a user received a message after a confirmed loss of permission"
)

func (v violations) add(kind, format string, args ...any) {
	v[kind] = append(v[kind], fmt.Sprintf(format, args...))
}

// report prints the count and the first examples of each kind.
func (v violations) report(printf func(format string, args ...any)) {
	for _, kind := range slices.Sorted(maps.Keys(v)) {
		printf("%d times, %s: %q", len(v[kind]), kind, v[kind][:min(len(v[kind]), 5)])
	}
}

// violations ends the history and checks it. The cluster must have recovered, and the victims must be dismissed.
func (h *history) violations() violations {
	h.t.Helper()
	final := h.senders.sendFinal(h.apis(h.nodes)[0])
	h.receivers.awaitLastMessages(h.t, final)
	h.verifySequence(within(h.t), h.directURL)
	found := violations{}
	positions := h.storedPositions(found)
	for channel, numbers := range h.senders.acked {
		for n := range numbers {
			if positions.all[numbered(channel, n)] == 0 {
				found.add(lostMessage, "%v", numbered(channel, n))
			}
		}
	}
	for n, a := range h.attemptsSoFar() {
		if m := a.message(n); a.way != readByREST && a.succeeded.Load() && positions.all[m] == 0 {
			found.add(lostMessage, "%v through %v", m, a.node)
		}
	}
	for name, f := range h.receivers.fleets {
		resumed, fresh := 0, 0
		for i, client := range f.report() {
			resumed, fresh = resumed+client.Recovered, fresh+client.Fresh
			for _, run := range client.Runs {
				found.checkRun(fmt.Sprint(name, " client ", i), run, positions, !slices.Contains(run.numbers, final[run.channel]))
			}
		}
		h.t.Logf("%s clients resumed %d sessions and got %d new ones", name, resumed, fresh)
	}
	for _, v := range h.victims {
		if confirmed := v.confirmation.Load(); confirmed != nil {
			h.checkAccepted(found, v, confirmed, positions.all)
			found.checkReceived(v, confirmed)
		}
	}
	acked, failures := h.senders.counts()
	h.t.Logf("%d numbered sends were acknowledged and %d failed; pinned users made %d attempts", acked, len(failures), len(h.attemptsSoFar()))
	return found
}

func numbered(channel string, n int) channelMessage {
	return channelMessage{channel, fmt.Sprintf(numberedText, n)}
}

func (a *attempt) message(number int) channelMessage {
	return channelMessage{a.channel, fmt.Sprintf(attemptText, number)}
}

// storedPositions has the position of each stored message in its channel, from 1: among all messages, and among those of
// the numbered senders.
type storedPositions struct {
	all, numbered map[channelMessage]int
	sentAt        map[channelMessage]time.Time // to find a violation in the logs
}

func (h *history) storedPositions(found violations) storedPositions {
	h.t.Helper()
	positions := storedPositions{map[channelMessage]int{}, map[channelMessage]int{}, map[channelMessage]time.Time{}}
	counts := map[string]int{}
	var m channelMessage
	var seq int
	var sentAt time.Time
	rows, _ := connectDatabase(h.t, h.directURL).Query(within(h.t),
		`SELECT channel_id::text, spans->0->>'text', seq, sent_at FROM message WHERE deleted_at IS NULL ORDER BY seq`)
	_, err := pgx.ForEachRow(rows, []any{&m.channel, &m.text, &seq, &sentAt}, func() error {
		if positions.all[m] != 0 {
			found.add(storedTwice, "%v", m)
		}
		positions.all[m], positions.sentAt[m] = seq, sentAt
		if m.text[0] == '#' {
			counts[m.channel]++
			positions.numbered[m] = counts[m.channel]
		}
		return nil
	})
	if err != nil {
		h.t.Fatal(err)
	}
	return positions
}

// maxLateMessages is how many messages a client may receive after a gap, before it is notified to fetch the channel again. A node
// that has lost events aborts its sessions at most every 15 seconds.
const maxLateMessages = int(16 * time.Second / sendInterval)

// checkRun checks that a run is a part of the stored messages, without gaps. Its end may have a gap or messages that are not
// stored, if the client was then notified to fetch the channel again.
func (v violations) checkRun(client string, run messageRun, positions storedPositions, endsWithReload bool) {
	last, unstored := 0, 0
	for i, n := range run.numbers {
		position := positions.numbered[numbered(run.channel, n)]
		if position == 0 {
			unstored = n
			continue
		}
		kind := ""
		switch {
		case unstored != 0:
			kind = phantomMessage
		case slices.Contains(run.numbers[:i], n):
			kind = receivedTwice
		case position < last:
			kind = wrongOrder
		case last != 0 && position > last+1 && (!endsWithReload || len(run.numbers)-i > maxLateMessages):
			kind = silentGap
		}
		if kind != "" {
			excerpt := run.numbers[max(i-2, 0) : i+1]
			sentAt := func(n int) string { return positions.sentAt[numbered(run.channel, n)].Format("15:04:05.000") }
			v.add(kind, "%s in channel %s: %v, sent from %s to %s", client, run.channel, excerpt, sentAt(excerpt[0]), sentAt(n))
		}
		last, unstored = max(last, position), 0
	}
}

// checkAccepted finds the attempts of a victim that began after the confirmation and had an effect.
func (h *history) checkAccepted(found violations, v *victim, confirmed *moment, stored map[channelMessage]int) {
	delivered := map[channelMessage]bool{}
	for _, d := range h.witness.deliveries() {
		delivered[d.channelMessage] = true
	}
	for n, a := range h.attemptsSoFar() {
		if m := a.message(n); a.user == v.pinnedUser && n > confirmed.attempt && (a.succeeded.Load() || stored[m] != 0 || delivered[m]) {
			found.add(acceptedAfterLoss, "%s, confirmed after attempt %d: %s through %v, %v", v.name, confirmed.attempt, a.way, a.node, m)
		}
	}
}

// checkReceived finds the messages that a victim received although their send began after the confirmation.
func (v violations) checkReceived(user *victim, confirmed *moment) {
	check := func(client string, m channelMessage) {
		if slices.Contains(user.channels, m.channel) && confirmed.precedes(m) {
			v.add(receivedAfterLoss, "%s, confirmed after attempt %d: %v by %s", user.name, confirmed.attempt, m, client)
		}
	}
	for _, d := range user.deliveries() {
		check("Socket.IO from "+d.node.String(), d.channelMessage)
	}
	for _, client := range user.native.report() {
		for _, run := range client.Runs {
			for _, n := range run.numbers {
				check("the native protocol", numbered(run.channel, n))
			}
		}
	}
}
