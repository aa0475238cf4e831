package cluster

import (
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// startInterestedPair is startSenderAndReceiver, after the receiver has announced its keys: none.
func startInterestedPair(t *testing.T) (sender, receiver *Node, texts chan string) {
	t.Helper()
	sender, receiver, texts, _ = startSenderAndReceiver(t)
	awaitLeftOut(t, sender, receiver, Key{})
	receiver.confirmTimeout.set(time.Hour)
	return sender, receiver, texts
}

func isInterested(sender, receiver *Node, k Key) bool {
	return slices.ContainsFunc(sender.InterestedNodes([]Key{k}), func(m Member) bool { return m.ID == receiver.ID() })
}

// awaitLeftOut polls, because nothing signals that a list is complete or that a key was removed.
func awaitLeftOut(t *testing.T, sender, receiver *Node, k Key) {
	t.Helper()
	tick, deadline := time.Tick(time.Millisecond), time.After(2*time.Minute)
	for sender.topology.Load().view.find(receiver.ID()) == nil || isInterested(sender, receiver, k) {
		select {
		case <-tick:
		case <-deadline:
			t.Fatalf("the receiver still gets the messages of the key %x, or is no member", k)
		}
	}
}

func awaitConfirmed(n *Node, keys ...Key) <-chan struct{} {
	confirmed := make(chan struct{})
	n.AwaitInterest(keys, false, func() { close(confirmed) })
	return confirmed
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// holdAnnouncements makes a node confirm no announcements until the result is called.
func holdAnnouncements(n *Node) (release func()) {
	n.peerInterestMu.Lock()
	return n.peerInterestMu.Unlock
}

func TestPublishFollowsInterest(t *testing.T) {
	sender, receiver, texts := startInterestedPair(t)
	wanted, other := Key{1}, Key{2}
	expect := func(step string, isSent bool, keys ...Key) {
		t.Helper()
		sender.Publish(keys, "receiver", text{"published"})
		sender.SendToNode(receiver.ID(), "receiver", text{"end"})
		got := <-texts == "published"
		if got {
			<-texts
		}
		if got != isSent {
			t.Errorf("%s: sent = %t, want %t", step, got, isSent)
		}
	}
	expect("no interest", false, wanted)

	receiver.AddInterest(wanted)
	receiver.AddInterest(wanted)
	<-awaitConfirmed(receiver, wanted)
	expect("confirmed", true, wanted)
	expect("one of several keys", true, other, wanted)
	expect("another key", false, other)

	receiver.RemoveInterest(wanted)
	receiver.interest.dropKeysUnusedSince(time.Now())
	receiver.RemoveInterest(wanted)
	receiver.interest.dropKeysUnusedSince(time.Now().Add(-keyLinger))
	receiver.AddInterest(wanted)
	if !isClosed(awaitConfirmed(receiver, wanted)) {
		t.Error("a key that returned in time had to be confirmed again")
	}
	expect("removed and added again", true, wanted)

	receiver.RemoveInterest(wanted)
	receiver.interest.dropKeysUnusedSince(time.Now())
	awaitLeftOut(t, sender, receiver, wanted)
	expect("removed", false, wanted)
}

func TestSingleNodeWaitsForNothing(t *testing.T) {
	n, err := Start(t.Context(), Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = n.Stop(n.ctx) })
	n.AddInterest(Key{1})
	if !isClosed(awaitConfirmed(n, Key{1})) {
		t.Error("a single node waits")
	}
}

// Keys that are added while an announcement is on its way share the next one.
func TestAnnouncementsAreBatched(t *testing.T) {
	sender, receiver, _ := startInterestedPair(t)
	before := receiver.Stats().Sent.Messages
	release := holdAnnouncements(sender)
	var keys []Key
	for i := range 2*maxAnnouncedKeys + 1 {
		var k Key
		binary.BigEndian.PutUint32(k[:], uint32(i+1))
		receiver.AddInterest(k)
		keys = append(keys, k)
	}
	confirmed := awaitConfirmed(receiver, keys...)
	if isClosed(confirmed) {
		t.Error("the wait ended before the confirmation")
	}
	release()
	<-confirmed
	for _, k := range keys {
		if len(sender.InterestedNodes([]Key{k})) != 2 {
			t.Fatalf("the key %x is confirmed, but unknown", k)
		}
	}
	if sent := receiver.Stats().Sent.Messages - before; sent > 20 {
		t.Errorf("%d messages announced the keys", sent)
	}
}

func TestHungNodeIsNotWaitedFor(t *testing.T) {
	sender, receiver, _ := startInterestedPair(t)
	early, during, after := Key{1}, Key{2}, Key{3}
	receiver.AddInterest(early)
	<-awaitConfirmed(receiver, early)
	late := make(chan Key, 10)
	receiver.OnLateInterest(func(keys []Key) {
		for _, k := range keys {
			late <- k
		}
	})

	receiver.confirmTimeout.set(time.Millisecond)
	release := holdAnnouncements(sender)
	receiver.AddInterest(during)
	<-awaitConfirmed(receiver, during)
	receiver.AddInterest(after)
	if !isClosed(awaitConfirmed(receiver, after)) {
		t.Error("a second key waits for the same hung node")
	}
	lateBeforePatientEnds := make(chan int, 1)
	receiver.AwaitInterest([]Key{during, after}, true, func() { lateBeforePatientEnds <- len(late) })
	release()
	if n := <-lateBeforePatientEnds; n != 2 {
		t.Errorf("a patient wait ended after %d late keys, want 2", n)
	}
	if got := []Key{<-late, <-late}; !slices.Equal(got, []Key{during, after}) {
		t.Errorf("late keys: %x", got)
	}
}

func TestExtendInterest(t *testing.T) {
	sender, receiver, _ := startInterestedPair(t)
	sender.confirmTimeout.set(time.Hour)
	online, offline, joined, notJoined := Key{1}, Key{2}, Key{3}, Key{4}
	receiver.AddInterest(online)
	<-awaitConfirmed(receiver, online)
	sender.ExtendInterest(t.Context(), online, joined)
	sender.ExtendInterest(t.Context(), offline, notJoined)
	if got := len(sender.InterestedNodes([]Key{joined})); got != 2 {
		t.Errorf("%d nodes get the messages of the new key, want 2", got)
	}
	if got := len(sender.InterestedNodes([]Key{notJoined})); got != 1 {
		t.Errorf("%d nodes get the messages of a key that no one needs, want 1", got)
	}
}

// A node gets everything until its list is complete, and announces the list again under a new id.
func TestInterestSurvivesRejoin(t *testing.T) {
	testenv.Part(t, "packages")
	for _, whoRejoins := range []string{"sender", "receiver"} {
		t.Run(whoRejoins, func(t *testing.T) {
			sender, receiver, _ := startInterestedPair(t)
			wanted := Key{1}
			receiver.AddInterest(wanted)
			<-awaitConfirmed(receiver, wanted)
			n := map[string]*Node{"sender": sender, "receiver": receiver}[whoRejoins]
			rejoined := make(chan struct{}, 16)
			n.OnLoss(func() { rejoined <- struct{}{} })
			refereeOf(t).PutOut(n.ID(), problemDead)
			<-rejoined // when it goes out
			<-rejoined
			awaitLeftOut(t, sender, receiver, Key{2})
			if !isInterested(sender, receiver, wanted) {
				t.Error("the key is lost")
			}
		})
	}
}
