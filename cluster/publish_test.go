package cluster

import (
	"reflect"
	"runtime"
	"testing"
)

// slowText stops its sender halfway: it is encoded only for other nodes.
type slowText struct{ reached, proceed chan struct{} }

func (s slowText) MarshalCBOR() ([]byte, error) {
	close(s.reached)
	<-s.proceed
	return encoder.Marshal(struct{}{})
}

func init() { registerType("slow text", reflect.TypeFor[slowText]()) }

func TestAwaitPublished(t *testing.T) {
	sender, receiver, _ := startInterestedPair(t)
	receiver.AddInterest(Key{1})
	<-awaitConfirmed(receiver, Key{1})
	for name, send := range map[string]func(any){
		"Publish":     func(msg any) { sender.Publish([]Key{{1}}, "nobody", msg) },
		"SendToNodes": func(msg any) { sender.SendToNodes(sender.View().IDs(), "nobody", msg) },
	} {
		msg, returned := slowText{make(chan struct{}), make(chan struct{})}, make(chan struct{})
		go send(msg)
		<-msg.reached
		go func() {
			sender.AwaitPublished()
			close(returned)
		}()
		for !isClosed(returned) && sender.peerInterestMu.TryRLock() { // until it waits for the lock
			sender.peerInterestMu.RUnlock()
			runtime.Gosched()
		}
		if isClosed(returned) {
			t.Errorf("AwaitPublished has overtaken %s", name)
		}
		close(msg.proceed)
		<-returned
	}
}
