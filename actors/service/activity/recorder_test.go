package activity

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// newRecorder returns a Recorder whose clock the test sets.
func newRecorder() (r *Recorder, now *time.Time) {
	at := time.Unix(1_000_000, 0)
	r = New()
	r.now = func() time.Time { return at }
	return r, &at
}

func channel(id string) protocol.Origin { return protocol.Origin{Kind: protocol.KindChannel, ID: id} }

// TestBusiest has many quiet channels compete with two busy ones for the places in the list.
func TestBusiest(t *testing.T) {
	t.Parallel()
	r, now := newRecorder()
	for i := range 100 * maxListedChannels {
		r.MessagePublished(channel(fmt.Sprint("quiet ", i)))
		if i%10 == 0 {
			r.MessagePublished(channel("busy"))
		}
		if i%20 == 0 {
			r.MessagePublished(channel("second"))
		}
		r.MessagePublished(protocol.Origin{Kind: protocol.KindDM, ID: "private"})
	}
	s := r.Stats()
	busy, second := 10*maxListedChannels, 5*maxListedChannels
	if s.Messages != int64(200*maxListedChannels+busy+second) {
		t.Errorf("%d messages were counted", s.Messages)
	}
	if len(s.Busiest) > maxListedChannels || s.Busiest[0] != (Channel{"busy", float64(busy)}) || s.Busiest[1] != (Channel{"second", float64(second)}) {
		t.Errorf("the %d busiest channels begin with %v", len(s.Busiest), s.Busiest[:3])
	}
	for _, c := range s.Busiest[2:] {
		if c.PerMinute != 1 {
			t.Fatalf("%s has %v messages, want 1", c.ID, c.PerMinute)
		}
	}
	*now = now.Add(2 * time.Minute)
	if s := r.Stats(); len(s.Busiest) != 0 {
		t.Errorf("two minutes later these are busy: %v", s.Busiest)
	}
}

// TestSteadyChannel: a channel with a message each second has 60 a minute, in every part of a minute.
func TestSteadyChannel(t *testing.T) {
	t.Parallel()
	r, now := newRecorder()
	for second := range 5 * 60 {
		*now = now.Add(time.Second)
		r.MessagePublished(channel("steady"))
		got := r.Stats().Busiest
		if second > 120 && (len(got) != 1 || got[0].PerMinute < 59 || got[0].PerMinute > 61) {
			t.Fatalf("got %v after %d s, want 60 messages a minute", got, second)
		}
	}
}

func TestHistory(t *testing.T) {
	t.Parallel()
	r, now := newRecorder()
	for _, pause := range []time.Duration{0, 0, 2 * Period, -Period, Period} {
		*now = now.Add(pause)
		r.MessagePublished(channel("c"))
	}
	counts := r.Stats().History.Counts
	if got := counts[periods-3:]; !slices.Equal(got, []int64{2, 0, 3}) {
		t.Errorf("the last periods have %v messages, want 2, 0 and 3", got)
	}
	*now = now.Add(time.Hour)
	if counts := r.Stats().History.Counts; slices.Max(counts) != 0 || len(counts) != periods {
		t.Errorf("an hour later the history is %v", counts)
	}
}

func TestMoves(t *testing.T) {
	t.Parallel()
	r, now := newRecorder()
	from := cluster.Member{ID: "a", Name: "holm"}
	r.TookOver(channel("1"), from, 5*time.Millisecond)
	r.TookOver(protocol.Origin{Kind: protocol.KindCommunity, ID: "2"}, from, 9*time.Millisecond)
	*now = now.Add(moveWindow)
	for i := range 2 * maxMoves {
		r.TookOver(channel("3"), cluster.Member{ID: fmt.Sprint(i)}, time.Millisecond)
		if i == 0 {
			first := r.Stats().Moves[0]
			if first.From.Name != "holm" || first.Actors["channel"] != 1 || first.Actors["community"] != 1 || first.Channel != "1" || first.Slowest != 9*time.Millisecond {
				t.Errorf("the first move is %+v", first)
			}
		}
	}
	if s := r.Stats(); len(s.Moves) != maxMoves || s.Moved != 2+2*maxMoves {
		t.Errorf("%d moves of %d actors", len(s.Moves), s.Moved)
	}
}

func TestDepartures(t *testing.T) {
	t.Parallel()
	r, _ := newRecorder()
	view := func(members ...cluster.Member) cluster.View { return cluster.View{Members: members} }
	self, failed, stopped := cluster.Member{ID: "self"}, cluster.Member{ID: "f"}, cluster.Member{ID: "s", Draining: true}
	r.ViewChanged("self", view(self, failed, stopped))
	r.ViewChanged("self", view(self))
	got := r.Stats().Departures
	if len(got) != 2 || got[0].Node.Draining == got[1].Node.Draining {
		t.Errorf("got %+v, want one node that failed and one that was stopped", got)
	}
	r.ViewChanged("new id", view(cluster.Member{ID: "new id"})) // this node was cut off and joins again
	if got := r.Stats().Departures; len(got) != 2 {
		t.Errorf("after a new id of this node there are %d departures", len(got))
	}
	r.ViewChanged("self", view(self, cluster.Member{ID: "quick"}))
	r.ViewChanged("self", cluster.View{Members: []cluster.Member{self}, Resigned: []string{"quick"}})
	if got := r.Stats().Departures; len(got) != 3 || !got[2].Node.Draining {
		t.Errorf("a node that left before its drain was seen: %+v", got)
	}
}

func BenchmarkMessagePublished(b *testing.B) {
	r := New()
	channels := make([]protocol.Origin, 100_000)
	for i := range channels {
		channels[i] = channel(fmt.Sprint(i))
	}
	for i := 0; b.Loop(); i++ {
		r.MessagePublished(channels[i%len(channels)]) // most are not counted, which is the slowest case
	}
}
